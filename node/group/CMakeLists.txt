wb_core(group_core admin/group_admin.c admin/group_compare.c admin/group_level.c admin/group_members.c
  admin/group_verify.c admin/upgrade.c database/group_aside.c database/group_batch.c database/group_expiry.c
  database/group_flush.c database/group_invalidate.c database/group_load.c database/group_maps.c
  database/group_reload.c database/group_resting.c database/group_retry.c database/loads.c gather.c group.c
  group_apply.c group_change.c group_host.c overlay.c requests/column_text.c requests/cursors.c
  requests/group_draft.c requests/group_keys.c requests/group_list.c requests/group_read.c
  requests/group_request.c requests/group_transaction.c requests/group_update.c requests/group_waits.c
  requests/key_spelling.c requests/operation.c requests/operation_hash.c requests/outcome.c
  requests/row_write.c requests/write_set.c stamp.c)
target_link_libraries(group_core PUBLIC state_core flush_core)

if(BUILD_TESTING)
  add_library(group_test_help STATIC
              test/group_fixture.c test/group_admin_test_help.c test/group_verify_test_help.c)
  target_link_libraries(group_test_help PUBLIC group_core PkgConfig::CMOCKA)
endif()
foreach(name overlay_test stamp_test upgrade_plan_test gather_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_core)
endforeach()
foreach(name operation_expiry_test operation_model_test operation_test operation_hash_test outcome_test)
  wb_test(${name} SOURCES requests/test/${name}.c LIBS group_core)
endforeach()
foreach(name group_admin_test group_command_test group_expiry_test group_flush_rows_test group_flush_test
             group_invalidate_races_test group_invalidate_test group_once_test group_order_test group_test
             group_transaction_test group_update_test group_verify_load_test group_verify_storm_test
             group_verify_test group_list_test group_retention_test group_change_test group_host_test
             group_retry_test)
  wb_test(${name} SOURCES test/${name}.c LIBS group_test_help)
endforeach()
wb_test(row_texts_pg_test SOURCES requests/test/row_texts_pg_test.c LIBS group_core pg_test_server LABELS
        database)
wb_fuzz(requests/test/outcome_fuzz.c CORES group_core state_core flush_core proto_core)
