wb_core(group_core
  dirty_budget.c group.c group_apply.c group_context.c group_host.c group_info.c key_lookup.c log_change.c
  near_limits.c near_limits_measure.c overlay.c stamp.c
  admin/admin.c admin/cluster_commands.c admin/replica_compare.c admin/split.c admin/upgrade.c
  admin/verify.c
  collections/changed_members.c collections/collection_loads.c collections/collections.c
  collections/corrections.c collections/large_repair.c collections/large_salvage.c collections/large_sweep.c
  collections/large_trees.c collections/member_rows.c collections/preload.c
  database/aside.c database/bloom.c database/change_watch.c database/copy_ages.c database/database_reads.c
  database/expiry.c database/flush_driver.c database/flush_due.c database/heartbeat.c
  database/invalidation.c database/key_lease.c database/key_scan.c database/loads.c
  database/quarantine_retry.c database/read_through.c database/refresh.c database/reload.c
  database/retry_parents.c database/retry_timing.c database/sent_batch.c database/xact_set.c
  requests/added_keys.c requests/commit_delay.c requests/draft.c requests/evaluator.c requests/large_read.c
  requests/large_write.c requests/open_entry.c requests/outcome.c requests/retries.c requests/transaction.c
  requests/transaction_internal.c requests/transaction_read.c requests/write_set.c
  requests/listing/cursors.c requests/listing/own_writes.c requests/listing/scan.c
  requests/native/native.c requests/native/operation.c requests/native/operation_hash.c
  requests/queue/foreign.c requests/queue/ready_queue.c requests/queue/request_order.c
  requests/queue/request_queue.c requests/queue/stopwatches.c
  requests/rounds/cascade_guards.c requests/rounds/flush_rounds.c requests/rounds/round_message.c
  requests/rounds/round_work.c requests/rounds/row_order.c
  requests/rows/column_text.c requests/rows/deleted_parents.c requests/rows/known_row.c
  requests/rows/lacking_fields.c requests/rows/member_write.c requests/rows/omitted_fields.c
  requests/rows/revived_rows.c requests/rows/row_defaults.c requests/rows/row_write.c
  requests/waits/age_wait.c requests/waits/budget_wait.c requests/waits/flush_waiters.c
  requests/waits/type_wait.c requests/waits/watch_wait.c requests/waits/young_id_wait.c)
target_link_libraries(group_core PUBLIC state_core flush_core)

if(BUILD_TESTING)
  add_library(group_test_help STATIC
              test/group_fixture.c test/group_admin_test_help.c test/group_verify_test_help.c
              test/group_tables_test_help.c)
  target_link_libraries(group_test_help PUBLIC group_core state_check state_test_tables PkgConfig::CMOCKA)
endif()
foreach(name key_scan_test overlay_test stamp_test upgrade_plan_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_core)
endforeach()
foreach(name operation_expiry_test operation_model_test operation_test operation_hash_test outcome_test
             commit_delay_test young_id_wait_test)
  wb_test(${name} SOURCES requests/test/${name}.c LIBS group_core)
endforeach()
foreach(name group_admin_test group_command_test group_expiry_test group_flush_rows_test group_flush_test
             group_invalidate_races_test group_invalidate_test group_once_test group_order_test group_test
             group_transaction_test group_update_test group_verify_load_test group_verify_storm_test
             group_verify_test group_list_test group_retention_test group_change_test group_host_test
             change_watch_test group_new_mapping_test type_wait_test age_wait_test
             group_retry_test group_counters_test group_events_test group_batch_size_test
             group_collections_test group_split_test group_recovery_test group_lost_rows_test
             group_own_copy_test group_revived_test group_defaults_test dirty_budget_test
             group_remake_test group_row_order_test group_rounds_test group_sizes_test group_budget_wait_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_test_help)
endforeach()
wb_test(row_texts_pg_test SOURCES requests/test/row_texts_pg_test.c LIBS group_core pg_test_server LABELS
        database)
wb_fuzz(requests/test/outcome_fuzz.c CORES group_core state_core flush_core proto_core)
wb_fuzz(requests/test/round_message_fuzz.c CORES group_core state_core flush_core proto_core)
wb_no_circles(group_core)
