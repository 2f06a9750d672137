wb_core(group_core
  group.c group_admin.c group_apply.c group_expiry.c group_flush.c group_invalidate.c group_load.c
  group_read.c group_request.c group_transaction.c group_update.c group_verify.c loads.c operation.c outcome.c
  overlay.c stamp.c group_compare.c group_level.c group_list.c cursors.c upgrade.c gather.c group_waits.c
  group_change.c group_host.c group_resting.c group_maps.c group_reload.c row_write.c operation_hash.c
  group_members.c group_draft.c group_keys.c write_set.c group_retry.c column_text.c key_spelling.c
  group_aside.c group_batch.c)
target_link_libraries(group_core PUBLIC state_core flush_core)

if(BUILD_TESTING)
  add_library(group_test_help STATIC
              test/group_fixture.c test/group_admin_test_help.c test/group_verify_test_help.c)
  target_link_libraries(group_test_help PUBLIC group_core PkgConfig::CMOCKA)
endif()
foreach(name operation_expiry_test operation_model_test operation_test outcome_test overlay_test stamp_test
             operation_hash_test upgrade_plan_test gather_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_core)
endforeach()
foreach(name group_admin_test group_command_test group_expiry_test group_flush_rows_test group_flush_test
             group_invalidate_races_test group_invalidate_test group_once_test group_order_test group_test
             group_transaction_test group_update_test group_verify_load_test group_verify_storm_test
             group_verify_test group_list_test group_retention_test group_change_test group_host_test
             group_retry_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_test_help)
endforeach()
wb_test(row_texts_pg_test SOURCES test/row_texts_pg_test.c LIBS group_core pg_test_server LABELS database)
wb_fuzz(outcome_fuzz CORES group_core state_core flush_core proto_core)
