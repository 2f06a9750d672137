wb_shell(client_port client_port.c client_port_access.c
  client_port_admin.c client_port_common.c
  client_port_old.c client_port_stats.c)
target_link_libraries(client_port PUBLIC access_shell group_core latency_shell rpc_shell proto_shell)

wb_test(client_port_test SOURCES test/client_port_test.c test/client_port_test_help.c
        LIBS client_port group_test_help)
wb_test(client_port_refusal_test SOURCES test/client_port_refusal_test.c test/client_port_test_help.c
        LIBS client_port group_test_help)
wb_test(client_port_admin_test SOURCES test/client_port_admin_test.c LIBS client_port)
wb_test(client_port_additions_test SOURCES test/client_port_additions_test.c test/client_port_test_help.c
        LIBS client_port group_test_help)
wb_test(client_port_split_test SOURCES test/client_port_split_test.c test/client_port_test_help.c
        LIBS client_port group_test_help)
