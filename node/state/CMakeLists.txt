wb_core(state_core
  evict.c pool.c sessions.c state.c state_aside.c state_backlog.c state_entry.c state_flushed.c
  state_large.c state_progress.c write_ids.c
  state_dropped.c state_quarantine.c state_queue.c state_recovery.c state_split.c state_table.c
  rows/row_lives.c rows/state_additions.c rows/state_collections.c rows/state_last_copy.c rows/state_maps.c
  rows/state_order.c rows/state_own_copy.c
  rows/state_discard.c rows/state_doubt.c rows/state_remake.c rows/state_rows.c
  snapshots/snapshot_draft.c snapshots/snapshot_writer.c snapshots/state_restore.c snapshots/state_snapshot.c
  values/large_value.c values/tree.c values/value.c values/value_change.c values/value_convert.c
  values/value_form.c values/value_hash.c values/value_hash_tree.c values/value_list.c values/value_set.c
  values/value_set_flat.c)
target_link_libraries(state_core PUBLIC proto_core)

if(BUILD_TESTING)
  add_library(state_check STATIC test/state_check.c)
  target_link_libraries(state_check PUBLIC state_core)
  add_library(state_test_tables STATIC test/state_test_tables.c)
  target_link_libraries(state_test_tables PUBLIC proto_core)
  add_library(state_test_help STATIC
    test/state_model_steps.c test/state_snapshot_test_help.c test/state_test_help.c test/state_test_model.c
    test/state_test_model_assert.c test/additions_bench.c)
  target_link_libraries(state_test_help PUBLIC state_check state_test_tables PkgConfig::CMOCKA)
endif()
foreach(name evict_test sessions_model_test sessions_test state_check_test state_clean_test state_expiry_test
             state_flushed_test state_model_test state_quarantine_test state_scan_test
             state_snapshot_damage_test state_snapshot_test state_table_test state_test
             state_entry_test state_tied_recovery_test state_tied_test state_aside_test state_lives_test
             additions_test additions_model_test state_event_order_test state_progress_test state_split_test
             write_ids_test)
  wb_test(${name} SOURCES test/${name}.c LIBS state_test_help)
endforeach()
wb_test(state_level_test SOURCES test/state_level_test.c LIBS state_core)
wb_test(snapshot_slices_test LIBS group_core state_check
        SOURCES test/snapshot_slices_test.c test/state_fuzz_commands.c test/state_fuzz_leader.c)
wb_test(value_change_test SOURCES test/value_change_test.c LIBS state_core)
wb_test(large_value_test SOURCES test/large_value_test.c LIBS state_core)
wb_test(value_set_test SOURCES test/value_set_test.c LIBS state_core)
wb_fuzz(test/large_value_fuzz.c CORES state_core proto_core)
wb_fuzz(test/value_change_fuzz.c CORES state_core proto_core)
wb_fuzz(test/state_fuzz.c CORES state_check state_core proto_core LIBS group_core
        SOURCES test/state_fuzz_commands.c test/state_fuzz_leader.c)
