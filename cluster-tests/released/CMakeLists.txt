# Today's build with what earlier releases stored, and with their clients.
add_executable(api_test test/api_test.c)
target_link_libraries(api_test PRIVATE wbcache)
target_include_directories(api_test PRIVATE ${CMAKE_SOURCE_DIR}/rpc/client)
# Built here only for the compiler's and the lint's checks: its test builds it with each release's header.
add_library(split_client OBJECT test/split_client.c)
target_include_directories(split_client PRIVATE ${CMAKE_SOURCE_DIR}/rpc/client)
file(GLOB sets RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */nodes.tar.xz)
foreach(set ${sets})
  get_filename_component(release ${set} DIRECTORY)
  add_test(NAME released_data_test.${release}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/released_data_test ${release}
                   $<TARGET_FILE:wbcache> $<TARGET_FILE:api_test> ${CMAKE_C_COMPILER})
  list(APPEND data_tests released_data_test.${release})
endforeach()
add_test(NAME released_client_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/released_client_test e2f8019)
add_test(NAME released_client_long_test
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/released_client_test e90f6bc ea859f7 ecedc5d f1b3e00)
add_test(NAME released_interface_test
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/released_interface_test e2f8019)
add_test(NAME released_scale_test
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/released_scale_test
                 $<TARGET_FILE:wbcache> ${CMAKE_C_COMPILER})
add_test(NAME administrator_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/administrator_test)
set_tests_properties(${data_tests} released_client_test released_client_long_test released_scale_test
                     released_interface_test administrator_test
                     PROPERTIES LABELS cluster SKIP_RETURN_CODE 77 COST 90
                     ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}")
wb_long(released_client_test released_client_long_test released_scale_test released_interface_test)
