wb_protobuf(PB_SOURCES client.proto log.proto maps.proto members.proto peer.proto snapshot.proto)

wb_core(proto_core
  base/alloc.c base/arena.c base/buf.c base/bytes.c base/check.c base/decimal.c base/hash_table.c
  base/integer.c base/status.c address.c frame.c level.c login.c log_entry.c log_writes.c fields.c
  maps/amount.c maps/key_spelling.c
  maps/map_key.c maps/map_kind.c maps/map_merge.c maps/maps.c maps/sums.c maps/table_counts.c usage.c
  scores.c slot.c pb.c fields_json.c id_marks.c loss.c progress.c
  cluster/cluster_nodes.c cluster/cluster_nodes_change.c cluster/list_check.c cluster/mode.c
  cluster/placement.c cluster/placement_forecast.c
  cluster/recovery.c cluster/report.c servers.c traffic.c problems/problems.c problems/survey.c
  problems/node_rules.c problems/group_rules.c problems/odd_node.c problems/placement_rules.c
  problems/causes.c problems/tables.c ${PB_SOURCES})
target_link_libraries(proto_core PUBLIC PkgConfig::PROTOBUF_C PkgConfig::XXHASH)

# Apart, because the client library does not need jansson.
wb_core(proto_json_core usage_json.c value_json.c)
target_link_libraries(proto_json_core PUBLIC proto_core PkgConfig::JANSSON)

wb_shell(proto_shell base/log.c base/clock.c)
target_link_libraries(proto_shell PUBLIC proto_core)
add_subdirectory(resolve)
add_subdirectory(tls)

wb_test(proto_test SOURCES test/proto_test.c LIBS proto_core)
wb_test(address_test SOURCES test/address_test.c LIBS proto_core)
wb_test(base_test SOURCES test/base_test.c LIBS proto_core)
wb_test(log_test SOURCES test/log_test.c LIBS proto_shell)
wb_test(fields_test SOURCES test/fields_test.c LIBS proto_core)
wb_fuzz(test/fields_fuzz.c CORES proto_core)
wb_test(fields_json_test SOURCES test/fields_json_test.c LIBS proto_core PkgConfig::JANSSON)
wb_fuzz(test/fields_json_fuzz.c CORES proto_core LIBS PkgConfig::JANSSON)
wb_test(id_marks_test SOURCES test/id_marks_test.c LIBS proto_core)
wb_fuzz(test/id_marks_fuzz.c CORES proto_core)
wb_test(maps_test SOURCES test/maps_test.c LIBS proto_core)
wb_fuzz(test/maps_fuzz.c CORES proto_core)
wb_test(map_kind_test SOURCES test/map_kind_test.c LIBS proto_core)
wb_test(map_events_test SOURCES test/map_events_test.c LIBS proto_core)
wb_test(usage_test SOURCES test/usage_test.c LIBS proto_core)
wb_test(scores_test SOURCES test/scores_test.c LIBS proto_core)
wb_test(sums_test SOURCES test/sums_test.c LIBS proto_core)
wb_fuzz(test/scores_fuzz.c CORES proto_core)
wb_fuzz(test/sums_fuzz.c CORES proto_core)
wb_fuzz(test/progress_fuzz.c CORES proto_core)
wb_test(members_test SOURCES test/members_test.c LIBS proto_core)
wb_test(list_check_test SOURCES test/list_check_test.c LIBS proto_core)
wb_test(mode_test SOURCES test/mode_test.c LIBS proto_core)
wb_test(placement_test SOURCES test/placement_test.c LIBS proto_core)
wb_test(recovery_test SOURCES test/recovery_test.c LIBS proto_core)
wb_fuzz(test/members_fuzz.c CORES proto_core)
wb_fuzz(test/report_fuzz.c CORES proto_core)
wb_test(servers_test SOURCES test/servers_test.c LIBS proto_core)
wb_fuzz(test/servers_fuzz.c CORES proto_core)
wb_test(problems_test SOURCES test/problems_test.c LIBS proto_core
        ARGS ${CMAKE_SOURCE_DIR}/docs/reference/status.md)
wb_test(placed_problems_test SOURCES test/placed_problems_test.c LIBS proto_core)
wb_test(odd_node_test SOURCES test/odd_node_test.c LIBS proto_core)
wb_test(traffic_test SOURCES test/traffic_test.c LIBS proto_core)
wb_test(log_writes_test SOURCES test/log_writes_test.c LIBS proto_core)

add_test(NAME includes COMMAND ${CMAKE_SOURCE_DIR}/tools/check-includes ${CMAKE_SOURCE_DIR})
set_tests_properties(includes PROPERTIES LABELS "unit")
wb_fuzz(test/login_fuzz.c CORES proto_core)

if(BUILD_TESTING)
  add_library(test_runner STATIC test/test.c test/test_main.c)
  target_link_libraries(test_runner PUBLIC PkgConfig::CMOCKA)
  add_library(fuzz_replay STATIC test/fuzz_replay.c)
  target_link_libraries(fuzz_replay PUBLIC proto_core)
endif()
