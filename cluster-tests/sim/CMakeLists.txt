# The deterministic simulator: wbsim, and the tests of its parts.

add_library(sim_io STATIC sim_clock.c sim_disk.c sim_io.c sim_net.c)
target_link_libraries(sim_io PUBLIC raft_core wb_raft)

add_library(fake_db STATIC
            fakes/fake_backend.c fakes/fake_changes.c fakes/fake_client.c fakes/fake_content.c fakes/fake_db.c
            fakes/fake_dropped.c fakes/fake_fields.c fakes/fake_flush.c fakes/fake_loader.c fakes/fake_rows.c
            fakes/fake_schema.c fakes/fake_transaction.c)
target_link_libraries(fake_db PUBLIC sim_io flush_core PRIVATE PkgConfig::JANSSON)

add_library(sim_cluster STATIC
            sim.c sim_answer.c sim_cases.c sim_client.c sim_connection.c sim_defects.c sim_end.c sim_faults.c
            sim_level.c sim_links.c sim_node.c sim_op.c sim_operator.c sim_outcome.c sim_replica.c
            sim_request.c sim_roster.c sim_rounds.c sim_rows.c sim_scan.c sim_transaction.c sim_travel.c
            checks/sim_check_database.c checks/sim_check_large.c checks/sim_check_members.c
            checks/sim_check_relay.c checks/sim_check_results.c checks/sim_check_scale.c
            checks/sim_check_transaction.c checks/sim_check_whole.c checks/sim_fault_free.c
            checks/sim_history.c checks/sim_recover_check.c
            tables/sim_tables.c tables/table_calls.c tables/table_clients.c tables/table_commands.c
            tables/table_ages.c tables/table_resends.c
            tables/table_copies.c tables/table_events.c tables/table_model.c tables/table_native.c
            tables/table_oracle.c tables/table_records.c tables/table_schema.c tables/table_watch.c
            tables/table_trouble.c tables/table_writers.c
            workloads/sim_filter.c workloads/sim_large.c workloads/sim_large_client.c
            workloads/sim_large_model.c workloads/sim_members.c workloads/sim_recover.c
            workloads/sim_recover_defects.c workloads/sim_relay.c workloads/sim_relay_client.c
            workloads/sim_relay_defects.c workloads/sim_relay_links.c workloads/sim_scale.c
            workloads/sim_script.c)
target_link_libraries(sim_cluster PUBLIC
                      cluster_history fake_db sim_io raft_replica proto_shell script_core fiber redis_port
                      state_check)
# The linker puts a function __wrap_F of these files in the place of the product's F: see sim_defects.c.
foreach(source sim_cases.c sim_defects.c checks/sim_check_relay.c tables/table_calls.c tables/table_watch.c
        workloads/sim_recover_defects.c workloads/sim_relay.c workloads/sim_relay_defects.c
        workloads/sim_script.c workloads/sim_large.c tables/sim_tables.c tables/table_native.c
        tables/table_trouble.c tables/table_ages.c)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} text)
  string(REGEX MATCHALL "__wrap_[a-z_]+\\(" wrappers "${text}")
  list(TRANSFORM wrappers REPLACE "__wrap_([a-z_]+)." "LINKER:--wrap=\\1,--undefined=__wrap_\\1")
  target_link_options(sim_cluster INTERFACE ${wrappers})
endforeach()

add_executable(wbsim wbsim.c wbsim_options.c wbsim_shrink.c)
target_link_libraries(wbsim PRIVATE sim_cluster)

wb_test(sim_replica_test SOURCES test/sim_replica_test.c test/replica_world.c LIBS sim_io raft_replica)
wb_test(sim_member_step_test SOURCES test/sim_member_step_test.c test/replica_world.c
        LIBS sim_io raft_replica)
wb_test(sim_configuration_test SOURCES test/sim_configuration_test.c test/replica_world.c LIBS sim_cluster)
wb_test(sim_check_database_test SOURCES test/sim_check_database_test.c LIBS sim_cluster)
wb_test(sim_history_test SOURCES test/sim_history_test.c LIBS sim_cluster)
wb_test(sim_check_results_test SOURCES test/sim_check_results_test.c LIBS sim_cluster)
wb_test(sim_check_transaction_test SOURCES test/sim_check_transaction_test.c LIBS sim_cluster)
wb_test(fake_flush_test SOURCES test/fake_flush_test.c ${PROJECT_SOURCE_DIR}/flush/pg/flush/test/write_probe.c
        LIBS sim_cluster flusher_probe LABELS database simulator defects)

# The label `defects` keeps a test in the release build. Only the short runs below have sanitizers.
wb_test(sim_test SOURCES test/sim_test.c LIBS sim_cluster LABELS simulator defects)
if(BUILD_TESTING)
  set(seeds ${CMAKE_CURRENT_SOURCE_DIR}/test/seeds)
  add_test(NAME sim_defects_test COMMAND ${seeds} check $<TARGET_FILE:wbsim>)
  add_test(NAME sim_defects_long_test COMMAND ${seeds} sound $<TARGET_FILE:wbsim>)
  add_test(NAME wbsim_minutes_of_outages COMMAND wbsim --seed 1 --plain --outages 10)
  set_tests_properties(sim_defects_test sim_defects_long_test PROPERTIES LABELS "simulator;defects")
  set_tests_properties(wbsim_minutes_of_outages PROPERTIES LABELS cluster)
  set_tests_properties(sim_test sim_defects_test sim_defects_long_test PROPERTIES COST 60)
  # They compute for minutes, and can get a tenth of a core beside the servers of other tests.
  set_tests_properties(sim_test sim_defects_test sim_defects_long_test PROPERTIES TIMEOUT 3600)
  wb_long(sim_defects_test sim_defects_long_test wbsim_minutes_of_outages)

  function(wb_sim_seeds NAME)
    add_test(NAME ${NAME} COMMAND wbsim ${ARGN})
    set_tests_properties(${NAME} PROPERTIES LABELS simulator)
  endfunction()
  wb_sim_seeds(wbsim_seeds --plain --seeds 101..103)
  wb_sim_seeds(wbsim_drawn_seeds --seeds 1..12)
  wb_sim_seeds(wbsim_table_seeds --tables --watch --steps 10 --seeds 1..20)
  wb_sim_seeds(wbsim_large_seeds --large --filter --scripts --changing-age --seed 1)
  wb_sim_seeds(wbsim_recover_seeds --recover --relay --forks --seed 1)
endif()
