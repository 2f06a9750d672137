wb_shell(latency_shell hot_sampler.c size_log.c slow_log.c)
target_link_libraries(latency_shell PUBLIC proto_shell)

wb_test(slow_log_test SOURCES test/slow_log_test.c LIBS latency_shell)
wb_test(hot_sampler_test SOURCES test/hot_sampler_test.c LIBS latency_shell)
