# The programs around a cluster: wbclient (command line), wbbench (load), wbdemo (what tools/quickstart
# shows). The programs land at the top of the build folder, where the scripts look for them.
function(wb_program NAME)
  add_executable(${NAME} ${ARGN})
  set_target_properties(${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
endfunction()

wb_core(wbclient_core wbclient/args.c wbclient/suggest.c wbclient/transfer/cell.c wbclient/transfer/record.c
  wbclient/transfer/record_csv.c wbclient/transfer/record_json.c wbclient/transfer/record_row.c
  wbclient/transfer/table_row.c wbclient/words.c)
target_link_libraries(wbclient_core PUBLIC proto_core PkgConfig::JANSSON ${CSV_LIBRARY})
wb_fuzz(wbclient/transfer/test/record_fuzz.c CORES wbclient_core proto_core)
if(WB_FUZZ)
  target_link_libraries(record_fuzz PRIVATE PkgConfig::JANSSON ${CSV_LIBRARY})
endif()
wb_program(wbclient wbclient/admin/flush.c wbclient/admin/node.c wbclient/admin/node_view.c
  wbclient/admin/node_wait.c wbclient/admin/quarantine.c wbclient/admin/status.c wbclient/admin/status_json.c
  wbclient/admin/upgrade.c wbclient/admin/verify.c wbclient/batch.c wbclient/command_line.c
  wbclient/commands.c wbclient/keys/commands_hash.c wbclient/keys/commands_key.c wbclient/keys/commands_many.c
  wbclient/keys/key_status.c wbclient/lines.c wbclient/main.c wbclient/maps.c wbclient/output.c
  wbclient/pipe.c wbclient/redis_probe.c wbclient/repl.c wbclient/session.c wbclient/tls.c
  wbclient/transfer/export.c wbclient/transfer/import.c wbclient/transfer/import_writer.c
  wbclient/transfer/whole_file.c)
target_link_libraries(wbclient PRIVATE wbclient_core wbcache_static rpc_core proto_resolver PkgConfig::EDIT)
target_sources(wbclient PRIVATE wbclient/top/top.c wbclient/top/sample.c wbclient/top/page.c
               wbclient/top/text.c wbclient/top/screen.c wbclient/admin/advice.c)
target_link_libraries(wbclient PRIVATE PkgConfig::NCURSES Threads::Threads)
wb_test(wbclient_words_test SOURCES wbclient/test/words_test.c LIBS wbclient_core)
wb_test(wbclient_args_test SOURCES wbclient/test/args_test.c LIBS wbclient_core)
wb_test(wbclient_table_row_test SOURCES wbclient/transfer/test/table_row_test.c LIBS wbclient_core)
wb_test(wbclient_upgrade_test SOURCES wbclient/admin/test/upgrade_test.c ../rpc/client/test/fake_node.c
        LIBS rpc_core Threads::Threads)

wb_core(wbbench_core wbbench/histogram.c wbbench/keys.c wbbench/wire.c wbbench/route.c
        wbbench/flush/flush_rows.c wbbench/flush/flush_figures.c wbbench/node_list.c
        wbbench/redis/redis_reply.c wbbench/redis/redis_map.c)
target_link_libraries(wbbench_core PUBLIC proto_core m)
wb_program(wbbench wbbench/main.c wbbench/options.c wbbench/report.c wbbench/engine.c wbbench/link.c
           wbbench/flush/flush_bench.c wbbench/flush/flush_options.c wbbench/flush/flush_report.c
           wbbench/flush/flush_cache.c
           wbbench/flush/flush_peer.c wbbench/flush/flush_database.c wbbench/process_time.c
           wbbench/redis/redis_bench.c
           wbbench/redis/redis_options.c wbbench/redis/redis_load.c wbbench/redis/redis_client.c
           wbbench/redis/redis_report.c wbbench/option_table.c)
target_link_libraries(wbbench PRIVATE wbbench_core wbcache_static proto_shell PkgConfig::UV PkgConfig::JANSSON
                      PkgConfig::PQ Threads::Threads client_access rpc_core)
wb_test(wbbench_histogram_test SOURCES wbbench/test/histogram_test.c LIBS wbbench_core)
wb_test(wbbench_keys_test SOURCES wbbench/test/keys_test.c LIBS wbbench_core)
wb_test(wbbench_wire_test SOURCES wbbench/test/wire_test.c LIBS wbbench_core)
wb_test(wbbench_flush_test SOURCES wbbench/flush/test/flush_bench_test.c LIBS wbbench_core)
wb_test(wbbench_route_test SOURCES wbbench/test/route_test.c LIBS wbbench_core)
wb_test(wbbench_redis_reply_test SOURCES wbbench/redis/test/redis_reply_test.c LIBS wbbench_core)
wb_test(wbbench_redis_map_test SOURCES wbbench/redis/test/redis_map_test.c LIBS wbbench_core)
wb_test(wbbench_redis_load_test SOURCES wbbench/redis/test/redis_load_test.c wbbench/redis/redis_load.c
        wbbench/redis/redis_client.c
        wbbench/link.c wbbench/process_time.c
        LIBS wbbench_core client_access rpc_core PkgConfig::UV Threads::Threads)

wb_core(wbdemo_core wbdemo/ledger.c)
target_link_libraries(wbdemo_core PUBLIC proto_core)
wb_program(wbdemo wbdemo/main.c wbdemo/writer.c wbdemo/verify.c wbdemo/progress.c)
target_link_libraries(wbdemo PRIVATE wbdemo_core wbcache_static proto_shell PkgConfig::PQ)
wb_test(wbdemo_ledger_test SOURCES wbdemo/test/ledger_test.c LIBS wbdemo_core)

if(BUILD_TESTING)
  add_dependencies(wbclient_upgrade_test wbclient)
  target_compile_definitions(wbclient_upgrade_test PRIVATE WBCLIENT="$<TARGET_FILE:wbclient>")
  add_test(NAME cluster_script
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/cluster_test ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(cluster_script PROPERTIES LABELS unit)
  add_test(NAME wbclient_transcript
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_bulk
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_bulk_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_maps
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_maps_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbbench_login
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbbench_test ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(wbclient_transcript wbclient_bulk wbclient_maps wbbench_login PROPERTIES LABELS cluster
                       ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}")
endif()

install(TARGETS wbclient wbbench RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT client)
