wb_shell(rescue_shell rescue.c rescue_file.c rescue_flush.c rescue_log.c)
target_link_libraries(rescue_shell PUBLIC group_core raft_shell flush_shell PRIVATE proto_json_core)
wb_test(rescue_log_test SOURCES test/rescue_log_test.c LIBS rescue_shell)
