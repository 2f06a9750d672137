wb_core(rpc_core conn_input.c request_codec.c resp_parser.c resp_writer.c)
target_link_libraries(rpc_core PUBLIC proto_core)

wb_core(http_core http_message.c)
target_link_libraries(http_core PUBLIC proto_core PkgConfig::SSL)

wb_test(rpc_core_test SOURCES test/rpc_core_test.c LIBS rpc_core client_core)
wb_test(http_message_test SOURCES test/http_message_test.c LIBS http_core)
wb_test(resp_test SOURCES test/resp_test.c LIBS rpc_core)
wb_fuzz(test/frame_fuzz.c CORES rpc_core proto_core)
wb_fuzz(test/resp_parser_fuzz.c CORES rpc_core proto_core)
