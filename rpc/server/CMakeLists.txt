wb_shell(rpc_shell
  server_tls.c
  resp_server.c rpc_server.c server_backlog.c
  server_budget.c server_conn.c server_listen.c server_loop.c server_output.c)
target_link_libraries(rpc_shell PUBLIC rpc_core proto_shell proto_tls PkgConfig::UV)

wb_shell(http_shell http_server.c)
target_link_libraries(http_shell PUBLIC http_core rpc_shell)

foreach(part resp_server resp_server_end)
  wb_test(${part}_test SOURCES test/${part}_test.c test/resp_test_help.c test/server_test_fixture.c
          LIBS rpc_shell Threads::Threads)
endforeach()
foreach(part server server_end server_caps server_hostile)
  wb_test(rpc_${part}_test SOURCES test/${part}_test.c test/server_test_help.c test/server_test_fixture.c
          LIBS rpc_shell Threads::Threads)
endforeach()
wb_test(rpc_server_tls_test SOURCES test/server_tls_test.c test/server_test_help.c test/server_test_fixture.c
        LIBS rpc_shell test_certificates wbcache_static Threads::Threads)
