# The client library's decisions.
wb_core(client_core call_rules.c cluster_map.c)
target_link_libraries(client_core PUBLIC rpc_core)

wb_shell(client_access client_access.c)
target_link_libraries(client_access PUBLIC proto_tls)

# libwbcache, shared and static. Only wbcache_* is visible in either: the protocol's helpers stay inside.
set(WBCACHE_SOURCES
  wbcache.c wbcache_admin.c wbcache_many.c wbcache_op.c wbcache_quarantine.c wbcache_scan.c wbcache_status.c
  wbcache_verify.c wbcache_wait.c wbcache_hash.c wbcache_settings.c
  client_call.c client_conn.c client_login.c client_loop.c client_session.c client_tls.c)
add_library(wbcache_objects OBJECT ${WBCACHE_SOURCES})
target_link_libraries(wbcache_objects PUBLIC client_core)
set_target_properties(wbcache_objects PROPERTIES C_VISIBILITY_PRESET hidden)

add_library(wbcache SHARED $<TARGET_OBJECTS:wbcache_objects>)
target_link_libraries(wbcache PRIVATE client_core client_access proto_resolver)
# A resolver's thread may still run at dlclose.
target_link_options(wbcache PRIVATE LINKER:-z,nodelete)
target_link_options(wbcache PRIVATE "LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/wbcache.map")
set_target_properties(wbcache PROPERTIES
  VERSION 0.1.0 SOVERSION 0 LINKER_LANGUAGE C LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/wbcache.map)

# The static one is one object, with everything but wbcache_* made local, so that an application's own
# buf_append does not meet ours.
set(WBCACHE_ONE ${CMAKE_CURRENT_BINARY_DIR}/libwbcache_one.o)
add_custom_command(
  OUTPUT ${WBCACHE_ONE}
  COMMAND ${CMAKE_LINKER} -r -o ${WBCACHE_ONE} $<TARGET_OBJECTS:wbcache_objects> $<TARGET_FILE:client_access>
          $<TARGET_FILE:client_core> $<TARGET_FILE:rpc_core> $<TARGET_FILE:proto_tls>
          $<TARGET_FILE:proto_core> $<TARGET_FILE:proto_resolver>
  COMMAND ${CMAKE_OBJCOPY} --wildcard --keep-global-symbol=wbcache_* "--remove-section=.gnu.*lto*"
          ${WBCACHE_ONE}
  DEPENDS wbcache_objects $<TARGET_OBJECTS:wbcache_objects> client_core rpc_core proto_core proto_tls
          client_access proto_resolver
  COMMAND_EXPAND_LISTS VERBATIM)
set_source_files_properties(${WBCACHE_ONE} PROPERTIES EXTERNAL_OBJECT TRUE GENERATED TRUE)
add_library(wbcache_static STATIC ${WBCACHE_ONE})
target_link_libraries(wbcache_static INTERFACE PkgConfig::PROTOBUF_C PkgConfig::XXHASH PkgConfig::SSL
                      Threads::Threads)
set_target_properties(wbcache_static PROPERTIES LINKER_LANGUAGE C OUTPUT_NAME wbcache)

# The .pc finds its prefix from where it lies: `cmake --install --prefix` may choose another one.
file(RELATIVE_PATH WBCACHE_PC_TO_PREFIX /prefix/${CMAKE_INSTALL_LIBDIR}/pkgconfig /prefix)
configure_file(wbcache.pc.in wbcache.pc @ONLY)
install(TARGETS wbcache EXPORT wbcacheConfig LIBRARY COMPONENT library NAMELINK_COMPONENT development
        INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(TARGETS wbcache_static COMPONENT development)
install(FILES wbcache.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT development)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/wbcache.pc
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig COMPONENT development)

# For find_package(wbcache).
include(CMakePackageConfigHelpers)
write_basic_package_version_file(wbcacheConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(EXPORT wbcacheConfig NAMESPACE wbcache::
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/wbcache COMPONENT development)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/wbcacheConfigVersion.cmake
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/wbcache COMPONENT development)

foreach(part wbcache wbcache_admin wbcache_op wbcache_scan wbcache_session wbcache_leader wbcache_failure
             wbcache_members wbcache_additions wbcache_split)
  wb_test(${part}_test SOURCES test/${part}_test.c test/fake_node.c
          LIBS wbcache_static rpc_core Threads::Threads)
endforeach()
wb_timed(wbcache_failure_test)

wb_test(wbcache_names_test SOURCES test/wbcache_names_test.c test/fake_node.c
        LIBS wbcache_static rpc_core -Wl,--wrap=getaddrinfo)

if(BUILD_TESTING)
  set(WB_SANITIZE_FLAG)
  if(WB_SANITIZE)
    set(WB_SANITIZE_FLAG -fsanitize=${WB_SANITIZE})
  endif()
  add_test(NAME wbcache_install
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/install-test ${CMAKE_BINARY_DIR}
                   ${CMAKE_COMMAND} ${CMAKE_C_COMPILER} ${WB_SANITIZE_FLAG})
  add_dependencies(unit_tests wbcache wbcache_static)
  set_tests_properties(wbcache_install PROPERTIES LABELS "unit")
endif()

