wb_program(wbdev child.c folder.c health.c main.c maps_file.c nodes.c options.c postgres.c schema.c)
target_link_libraries(wbdev PRIVATE wbcache_static proto_shell PkgConfig::PQ PkgConfig::JANSSON)

# The SQL files as strings of C, with '@' for the cache's schema, as schema.c wants them.
foreach(name calls demo)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${name}.sql)
  file(READ ${name}.sql text)
  string(REPLACE " wb." " @." text "${text}")
  string(REGEX REPLACE "([^\n]*)\n" "\"\\1\\\\n\"\n" text "${text}")
  file(CONFIGURE OUTPUT ${name}_sql.inc CONTENT "@text@" @ONLY)
endforeach()

install(TARGETS wbdev RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT server)

if(BUILD_TESTING)
  add_test(NAME wbdev_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbdev_test.py)
  add_test(NAME application_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/application_test.py)
  set_tests_properties(wbdev_test application_test PROPERTIES LABELS cluster
    ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
  wb_long(wbdev_test)
endif()
