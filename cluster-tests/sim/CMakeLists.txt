# The deterministic simulator: wbsim, and the tests of its parts.

add_library(sim_io STATIC sim_clock.c sim_disk.c sim_io.c sim_net.c)
target_link_libraries(sim_io PUBLIC raft_core wb_raft)

add_library(fake_db STATIC
            fakes/fake_backend.c fakes/fake_client.c fakes/fake_content.c fakes/fake_counters.c
            fakes/fake_db.c fakes/fake_fields.c fakes/fake_collections.c fakes/fake_loader.c fakes/fake_shop.c
            fakes/fake_table.c fakes/fake_transaction.c)
target_link_libraries(fake_db PUBLIC sim_io flush_core PRIVATE PkgConfig::JANSSON)

add_library(sim_cluster STATIC
            sim.c sim_answer.c checks/sim_check_database.c checks/sim_check_results.c
            checks/sim_check_transaction.c sim_client.c sim_defects.c sim_end.c checks/sim_fault_free.c
            sim_faults.c checks/sim_history.c sim_level.c sim_node.c sim_op.c sim_operator.c sim_outcome.c
            sim_request.c sim_roster.c sim_rows.c sim_scan.c checks/sim_check_table.c workloads/sim_table.c
            workloads/sim_table_client.c sim_transaction.c sim_travel.c checks/sim_check_members.c
            workloads/sim_members.c workloads/sim_script.c checks/sim_check_shop.c workloads/sim_shop.c
            checks/sim_check_counters.c workloads/sim_counters.c workloads/sim_counters_client.c
            workloads/sim_filter.c checks/sim_check_relay.c workloads/sim_relay.c workloads/sim_relay_client.c
            workloads/sim_relay_defects.c workloads/sim_relay_links.c checks/sim_check_collections.c
            workloads/sim_collections.c workloads/sim_collections_client.c workloads/sim_recover.c
            checks/sim_recover_check.c workloads/sim_recover_defects.c checks/sim_check_scale.c sim_links.c
            workloads/sim_scale.c)
target_link_libraries(sim_cluster PUBLIC
                      cluster_history fake_db sim_io raft_replica proto_shell script_core fiber redis_port
                      state_check)
# The linker puts a function __wrap_F of these files in the place of the product's F: see sim_defects.c.
foreach(source sim_defects.c workloads/sim_script.c workloads/sim_table_client.c checks/sim_check_relay.c
  workloads/sim_relay.c
        workloads/sim_relay_defects.c workloads/sim_recover_defects.c)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} text)
  string(REGEX MATCHALL "__wrap_[a-z_]+\\(" wrappers "${text}")
  list(TRANSFORM wrappers REPLACE "__wrap_([a-z_]+)." "LINKER:--wrap=\\1,--undefined=__wrap_\\1")
  target_link_options(sim_cluster INTERFACE ${wrappers})
endforeach()

add_executable(wbsim wbsim.c)
target_link_libraries(wbsim PRIVATE sim_cluster)

wb_test(sim_replica_test SOURCES test/sim_replica_test.c test/replica_world.c LIBS sim_io raft_replica)
wb_test(sim_member_step_test SOURCES test/sim_member_step_test.c test/replica_world.c
        LIBS sim_io raft_replica)
wb_test(sim_configuration_test SOURCES test/sim_configuration_test.c test/replica_world.c LIBS sim_cluster)
wb_test(sim_check_database_test SOURCES test/sim_check_database_test.c LIBS sim_cluster)
wb_test(sim_history_test SOURCES test/sim_history_test.c LIBS sim_cluster)
wb_test(sim_check_results_test SOURCES test/sim_check_results_test.c LIBS sim_cluster)
wb_test(sim_check_transaction_test SOURCES test/sim_check_transaction_test.c LIBS sim_cluster)
foreach(name sim sim_table sim_shop sim_counters sim_collections sim_filter sim_members sim_scale sim_script)
  wb_test(${name}_test SOURCES test/${name}_test.c test/seeds.c LIBS sim_cluster LABELS simulator)
endforeach()
wb_test(sim_relay_test SOURCES test/sim_relay_test.c test/seeds.c LIBS sim_cluster LABELS simulator defects)
wb_test(sim_recover_test SOURCES test/sim_recover_test.c test/seeds.c LIBS sim_cluster
        LABELS simulator defects)
if(BUILD_TESTING)
  # These search many seeds for planted defects: tools/check runs them in the release build, and the short
  # runs below with sanitizers.
  set_property(TEST sim_test sim_table_test sim_shop_test sim_script_test sim_counters_test sim_filter_test
               sim_collections_test sim_scale_test APPEND PROPERTY LABELS defects)
  set_tests_properties(sim_test PROPERTIES COST 40)
  add_test(NAME wbsim_shop_seeds COMMAND wbsim --shop --forks --seeds 12..13)
  add_test(NAME wbsim_counter_seeds COMMAND wbsim --counters --seeds 1..3)
  add_test(NAME wbsim_collection_seeds COMMAND wbsim --collections --seeds 1..2)
  add_test(NAME wbsim_filter_seeds COMMAND wbsim --filter --seeds 1..2)
  add_test(NAME wbsim_member_seeds COMMAND wbsim --members --seeds 1..3)
  add_test(NAME wbsim_scale_seeds COMMAND wbsim --scale --lean --seed 2)
  add_test(NAME wbsim_seeds COMMAND wbsim --seeds 101..112)
  add_test(NAME wbsim_table_seeds COMMAND wbsim --tables --seeds 101..104)
  add_test(NAME wbsim_script_seeds COMMAND wbsim --scripts --seeds 83..86)
  set_tests_properties(wbsim_seeds wbsim_table_seeds wbsim_script_seeds wbsim_member_seeds
                       wbsim_shop_seeds wbsim_counter_seeds wbsim_filter_seeds wbsim_collection_seeds
                       wbsim_scale_seeds PROPERTIES LABELS simulator)
  add_test(NAME wbsim_relay_seeds COMMAND wbsim --relay --lean --seeds 1..3)
  set_tests_properties(wbsim_relay_seeds PROPERTIES LABELS simulator)
  add_test(NAME wbsim_recover_seeds COMMAND wbsim --recover --seed 1)
  set_tests_properties(wbsim_recover_seeds PROPERTIES LABELS simulator)
  add_test(NAME wbsim_minutes_of_outages COMMAND wbsim --seed 1 --outages 10)
  set_tests_properties(wbsim_minutes_of_outages PROPERTIES LABELS cluster)
endif()
