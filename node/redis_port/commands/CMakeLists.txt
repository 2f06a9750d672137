# The Redis commands, pure. Keyed commands are tested on a fake transaction (test/transaction_fake.c).
wb_core(redis_core
  additions.c client.c local/cluster_view.c sets/container.c sets/container_reply.c
  command_rows.c command_table.c database.c errors.c expiry.c glob.c
  number.c rights.c local/stats.c hashes/hashes.c hashes/hashes_number.c hashes/hashes_scan.c
  strings/bits.c strings/bits_field.c lists/lists.c lists/lists_index.c
  lists/lists_search.c keys/keys.c keys/keys_expire.c keys/keys_object.c
  local/local_client.c local/local_cluster.c local/local_command.c local/local_connection.c local/local_docs.c
  local/local_info.c local/local_keyspace.c local/local_absent.c local/local_acl.c local/local_latency.c
  local/local_server.c local/local_util.c local/local_script.c local/script_store.c sets/members.c sets/sets.c
  sets/sets_combine.c sets/sets_random.c sets/sets_scan.c strings/strings.c strings/strings_number.c
  strings/strings_range.c strings/strings_set.c sets/zsets.c sets/zsets_combine.c sets/zsets_range.c
  strings/hyperloglog.c strings/strings_sketch.c local/local_sentinel.c write_id.c)
target_link_libraries(redis_core PUBLIC access_core group_core rpc_core PkgConfig::SSL m)

add_executable(redis_names redis_names.c) # a step in the build of wbclient
target_link_libraries(redis_names PRIVATE redis_core)

if(BUILD_TESTING)
  add_library(redis_transaction_fake STATIC test/transaction_fake.c)
  target_link_libraries(redis_transaction_fake PUBLIC redis_core PkgConfig::CMOCKA)
endif()
wb_test(redis_number_test SOURCES test/number_test.c LIBS redis_core)
wb_test(redis_strings_test SOURCES test/strings_test.c LIBS redis_transaction_fake)
wb_test(redis_conditions_test SOURCES test/conditions_test.c LIBS redis_transaction_fake)
wb_test(redis_keys_test SOURCES test/keys_test.c LIBS redis_transaction_fake)
wb_test(redis_hashes_test SOURCES test/hashes_test.c LIBS redis_transaction_fake)
wb_test(redis_hashes_scan_test SOURCES test/hashes_scan_test.c LIBS redis_transaction_fake)
wb_test(redis_sets_test SOURCES test/sets_test.c LIBS redis_transaction_fake)
wb_test(redis_zsets_test SOURCES test/zsets_test.c LIBS redis_transaction_fake)
wb_test(redis_lists_test SOURCES test/lists_test.c LIBS redis_transaction_fake)
wb_test(redis_bits_test SOURCES test/bits_test.c LIBS redis_transaction_fake)
wb_test(redis_select_test SOURCES test/database_test.c LIBS redis_core)
wb_test(redis_glob_test SOURCES test/glob_test.c LIBS redis_core)
wb_test(redis_script_store_test SOURCES test/script_store_test.c LIBS redis_core)
wb_test(redis_command_table_test SOURCES test/command_table_test.c LIBS redis_core)
wb_test(redis_local_test SOURCES test/local_test.c LIBS redis_core)
wb_test(redis_cluster_view_test SOURCES test/cluster_view_test.c LIBS redis_core)
wb_fuzz(test/additions_fuzz.c CORES redis_core)
wb_fuzz(test/hyperloglog_fuzz.c CORES redis_core)

if(BUILD_TESTING)
  # Checks that docs/reference/commands.md has the table made from the rows.
  add_executable(redis_doc redis_doc.c)
  target_link_libraries(redis_doc PRIVATE redis_core)
  add_test(NAME redis_doc COMMAND redis_doc --check ${CMAKE_SOURCE_DIR}/docs/reference/commands.md)
  add_dependencies(unit_tests redis_doc)
  set_tests_properties(redis_doc PROPERTIES LABELS "unit")
endif()
