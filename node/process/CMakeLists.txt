wb_shell(node_shell client_watch.c hash_password.c join.c listen.c log_queue.c node.c node_database.c
  node_group.c node_http.c node_log_events.c node_list.c node_memory.c node_recover.c node_redis.c
  node_settings.c node_status.c node_tables.c node_takeover.c node_upgrade.c out_of_memory.c own_name.c
  service_manager.c)
target_compile_definitions(node_shell PUBLIC WB_VERSION="${PROJECT_VERSION}")
target_link_libraries(node_shell PUBLIC config_shell access_shell client_port http_port redis_port raft_shell
                      flush_shell rescue_shell PRIVATE PkgConfig::SSL)

wb_test(client_watch_test SOURCES test/client_watch_test.c LIBS node_shell)
wb_test(log_queue_test SOURCES test/log_queue_test.c LIBS node_shell)
wb_test(node_tls_test SOURCES test/node_tls_test.c LIBS node_shell test_certificates)
wb_test(out_of_memory_test SOURCES test/out_of_memory_test.c LIBS node_shell)
wb_test(wbnode_test SOURCES test/wbnode_test.c LIBS test_certificates)
if(BUILD_TESTING)
  target_compile_definitions(wbnode_test PRIVATE WBNODE_PATH="$<TARGET_FILE:wbnode>")
  set_tests_properties(out_of_memory_test PROPERTIES
    ENVIRONMENT "ASAN_OPTIONS=allocator_may_return_null=1;TSAN_OPTIONS=allocator_may_return_null=1")
  add_dependencies(wbnode_test wbnode)
  set_tests_properties(wbnode_test PROPERTIES REQUIRED_FILES $<TARGET_FILE:wbnode>)
  foreach(test addresses_test full_port_test in_memory_test no_aio_test pods_test silent_server_test
               small_memory_test status_test)
    add_test(NAME ${test}
             COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/${test} ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
    set_tests_properties(${test} PROPERTIES LABELS cluster SKIP_RETURN_CODE 77)
  endforeach()
endif()
