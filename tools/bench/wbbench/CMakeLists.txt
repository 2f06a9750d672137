wb_core(wbbench_core histogram.c keys.c node_list.c flush/flush_figures.c flush/flush_rows.c native/route.c
        native/wire.c redis/redis_map.c redis/redis_reply.c)
target_link_libraries(wbbench_core PUBLIC proto_core m)

wb_program(wbbench main.c link.c load.c option_table.c process_time.c report.c
           flush/flush_bench.c flush/flush_cache.c flush/flush_database.c flush/flush_options.c
           flush/flush_peer.c flush/flush_report.c
           native/native_bench.c native/native_load.c
           redis/redis_bench.c redis/redis_load.c)
target_link_libraries(wbbench PRIVATE wbbench_core wbcache_static proto_shell PkgConfig::UV PkgConfig::JANSSON
                      PkgConfig::PQ Threads::Threads client_access rpc_core)
install(TARGETS wbbench RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT client)

wb_test(wbbench_histogram_test SOURCES test/histogram_test.c LIBS wbbench_core)
wb_test(wbbench_keys_test SOURCES test/keys_test.c LIBS wbbench_core)
wb_test(wbbench_wire_test SOURCES native/test/wire_test.c LIBS wbbench_core)
wb_test(wbbench_flush_test SOURCES flush/test/flush_bench_test.c LIBS wbbench_core)
wb_test(wbbench_route_test SOURCES native/test/route_test.c LIBS wbbench_core)
wb_test(wbbench_redis_reply_test SOURCES redis/test/redis_reply_test.c LIBS wbbench_core)
wb_test(wbbench_redis_map_test SOURCES redis/test/redis_map_test.c LIBS wbbench_core)
