# Each scenario starts three nodes and a PostgreSQL.
function(wb_scenario FOLDER NAME)
  wb_test(${NAME}_test SOURCES ${FOLDER}/${NAME}_test.c LIBS scenario_main ${ARGN} LABELS cluster)
  set_tests_properties(${NAME}_test PROPERTIES
                       ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}")
  add_dependencies(${NAME}_test wbnode wbclient)
endfunction()

# wb_variant(NAME SCENARIO [ONLY pattern] [ARGS ...]): the test NAME_test runs the program of SCENARIO with
# other options, or only those of its tests whose names match.
function(wb_variant NAME SCENARIO)
  cmake_parse_arguments(V "" ONLY ARGS ${ARGN})
  add_test(NAME ${NAME}_test COMMAND ${SCENARIO}_test ${V_ARGS})
  list(TRANSFORM V_ONLY PREPEND WBCACHE_TEST_ONLY=)
  set_tests_properties(${NAME}_test PROPERTIES LABELS cluster SKIP_RETURN_CODE 77)
  set_property(TEST ${NAME}_test PROPERTY ENVIRONMENT WBCACHE_BUILD=${CMAKE_BINARY_DIR} ${V_ONLY})
endfunction()

# wb_longer(SCENARIO options...): tools/check --long also runs SCENARIO with these options.
function(wb_longer SCENARIO)
  wb_variant(${SCENARIO}_long ${SCENARIO} ARGS ${ARGN})
  wb_long(${SCENARIO}_long_test)
endfunction()

wb_scenario(consensus all_killed)
wb_scenario(consensus differing cluster_operator)
target_compile_definitions(differing_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>"
                           WBNODE_WRONG_VALUE="$<TARGET_FILE:wbnode_wrong_value>")
add_dependencies(differing_test wbnode_wrong_value)
wb_scenario(consensus disk_full)
wb_scenario(consensus emptied cluster_operator)
wb_scenario(consensus failover)
wb_scenario(consensus far_behind cluster_attackers cluster_filler)
wb_scenario(consensus hand_over)
wb_scenario(consensus idle)
wb_scenario(consensus reads)
wb_scenario(consensus two_down)
# libraft writes to a disk in another way than to memory, where tools/check puts the other clusters.
set_property(TEST all_killed_test failover_test APPEND PROPERTY ENVIRONMENT TMPDIR=/var/tmp)
# These two also run a node that does not check its lease, and must then find old values.
foreach(name stale_leader cut_leader)
  wb_scenario(consensus ${name} cluster_old_leader)
  target_compile_definitions(${name}_test PRIVATE WBNODE_WITHOUT_LEASE="$<TARGET_FILE:wbnode_without_lease>")
  add_dependencies(${name}_test wbnode_without_lease)
endforeach()
wb_scenario(consensus cut_link cluster_old_leader cluster_redis_callers cluster_operator)
set_tests_properties(cut_leader_test cut_link_test PROPERTIES SKIP_RETURN_CODE 77)
wb_scenario(consensus clock cluster_operator)
target_compile_definitions(clock_test PRIVATE WBNODE_SKEWED="$<TARGET_FILE:wbnode_skewed>")
add_dependencies(clock_test wbnode_skewed)

wb_scenario(members grow cluster_members)
target_compile_definitions(grow_test PRIVATE
                           REDIS_WRITER="${CMAKE_CURRENT_SOURCE_DIR}/members/redis_writer.py")
wb_scenario(members replace cluster_members)
target_compile_definitions(replace_test PRIVATE WBNODE_DYING="$<TARGET_FILE:wbnode_dying>")
add_dependencies(replace_test wbnode_dying)

foreach(name scale scale_faults scale_twelve)
  wb_scenario(scale ${name} cluster_scaling)
endforeach()
wb_scenario(scale scale_database cluster_tables)
target_compile_definitions(scale_database_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
wb_variant(split_all_killed scale_faults ONLY splits_end_although_all_nodes_die ARGS --rounds 3)
wb_long(scale_faults_test scale_twelve_test)
wb_scenario(scale recover cluster_scaling cluster_old_leader)
target_compile_definitions(recover_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
set_property(TEST recover_test APPEND PROPERTY ENVIRONMENT WBCACHE_TEST_ONLY=usual_*)
wb_variant(recover_long recover ONLY long_*)
wb_long(recover_long_test)

wb_scenario(upgrade tls_switch raft_core test_certificates)
wb_scenario(upgrade upgrade cluster_operator)
target_compile_definitions(upgrade_test PRIVATE WBNODE_NEXT="$<TARGET_FILE:wbnode_next>"
                           LAST_WBNODE="${CMAKE_SOURCE_DIR}/cluster-tests/released/last-wbnode"
                           WB_BUILD_DIR="${CMAKE_BINARY_DIR}")
add_dependencies(upgrade_test wbnode_next)
set_tests_properties(upgrade_test PROPERTIES SKIP_RETURN_CODE 77)
wb_scenario(upgrade watch_upgrade cluster_tables)
set(every_write ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/every_write.py ${CMAKE_BINARY_DIR})
add_test(NAME every_write_test COMMAND ${every_write} --groups 3)
add_test(NAME every_write_one_group_test COMMAND ${every_write} --groups 1)
add_test(NAME every_write_flushing_test COMMAND ${every_write} --groups 3 --flushing)
set_tests_properties(every_write_test every_write_one_group_test every_write_flushing_test
                     PROPERTIES LABELS cluster SKIP_RETURN_CODE 77 COST 30)
wb_long(every_write_one_group_test every_write_flushing_test)

wb_scenario(database bad_rows cluster_operator cluster_filler)
wb_scenario(database bad_rows_kill cluster_operator)
wb_scenario(database control cluster_operator PkgConfig::JANSSON)
wb_scenario(database cut_commit cluster_operator)
wb_scenario(database damaged_fence cluster_operator)
wb_scenario(database database_away)
wb_scenario(database database_lost)
wb_scenario(database databases cluster_operator)
wb_scenario(database new_keys cluster_redis_callers)
wb_scenario(database fenced)
wb_scenario(database freshness cluster_operator cluster_callers)
target_compile_definitions(freshness_test PRIVATE WBNODE_SKEWED="$<TARGET_FILE:wbnode_skewed>")
add_dependencies(freshness_test wbnode_skewed)
wb_scenario(database hot_keys cluster_operator)
wb_scenario(database locks cluster_operator)
target_sources(locks_test PRIVATE ../harness/postgres/adversary.c)
wb_scenario(database rescue cluster_tables)
target_compile_definitions(rescue_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
wb_scenario(database operator_additions cluster_tables)
target_compile_definitions(operator_additions_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>"
                           WBCLIENT="$<TARGET_FILE:wbclient>")
wb_scenario(database resting)
wb_scenario(database time_travel cluster_operator)
wb_scenario(database time_travel_loss cluster_operator)
wb_scenario(database value_types cluster_tables)
target_compile_definitions(value_types_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>"
                           WBCLIENT="$<TARGET_FILE:wbclient>")
wb_scenario(database watch)

wb_scenario(clients bounded cluster_filler cluster_callers)
wb_scenario(clients few_files cluster_attackers)
wb_scenario(clients forgotten cluster_callers)
wb_scenario(clients greedy cluster_attackers)
wb_scenario(clients hostile cluster_attackers)
wb_scenario(clients memory)
wb_scenario(clients misses cluster_filler cluster_old_leader)
wb_scenario(clients promises cluster_callers)
wb_scenario(clients retries cluster_callers)

wb_scenario(redis redis_database cluster_redis_callers cluster_operator)
wb_scenario(redis redis_hostile cluster_redis_callers cluster_attackers)
wb_scenario(redis redis_promises cluster_redis_callers)
wb_scenario(redis redis_transactions cluster_redis_callers)

foreach(name apart columns constraints dropped first_start large_members members merges migration options
             max_age restore reused_ids shared staleness under_fire unwatched watch)
  wb_scenario(tables table_${name} cluster_tables)
endforeach()
wb_long(table_first_start_test)
target_compile_definitions(table_reused_ids_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")

foreach(name additions_database additions_once additions_time_travel additions_upgrade events_memory shapes)
  wb_scenario(additions ${name} cluster_tables)
endforeach()
target_compile_definitions(additions_once_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
target_compile_definitions(shapes_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
target_compile_definitions(additions_time_travel_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>")
foreach(name additions_upgrade watch_upgrade)
  target_compile_definitions(${name}_test PRIVATE WBNODE="$<TARGET_FILE:wbnode>"
                             BUILD_RELEASE="${CMAKE_SOURCE_DIR}/cluster-tests/released/build"
                             WB_BUILD_DIR="${CMAKE_BINARY_DIR}")
  set_tests_properties(${name}_test PROPERTIES SKIP_RETURN_CODE 77)
  wb_long(${name}_test) # each builds a release before the last one
endforeach()
set_tests_properties(additions_database_test additions_once_test additions_time_travel_test shapes_test
                     PROPERTIES COST 30)
wb_long(events_memory_test)

# These take other paths with several groups than with the one of the packages.
foreach(name additions_time_travel all_killed failover table_constraints table_restore table_under_fire)
  wb_variant(${name}_groups ${name} ARGS --groups 3)
endforeach()
wb_long(table_constraints_groups_test)

wb_longer(additions_database --rounds 100000 --seconds 30)
wb_longer(additions_once --rounds 50)
wb_longer(additions_time_travel --rounds 4500)
wb_longer(cut_leader --rounds 4)
wb_longer(failover --rounds 5)
wb_longer(locks --seconds 15)
wb_longer(promises --seed 9 --rounds 52) # the rounds after the usual 8
wb_longer(retries --rounds 4)
wb_longer(shapes --seed 2 --rounds 5)
wb_longer(stale_leader --rounds 6)
wb_longer(table_staleness --rounds 18)
wb_longer(watch --rounds 8)

wb_timed(bad_rows_test database_away_test far_behind_test freshness_test greedy_test hand_over_test
         hostile_test hot_keys_test idle_test locks_test locks_long_test misses_test reads_test
         redis_hostile_test two_down_test upgrade_test)
# These judge only latency, memory or processor time.
wb_long(few_files_test greedy_test hostile_test hot_keys_test idle_test memory_test reads_test
        redis_hostile_test)

# COST is about the seconds of a test. ctest starts the longest first, so that none runs alone at the end.
set_tests_properties(additions_upgrade_test emptied_test rescue_test scale_database_test time_travel_test
                     upgrade_test PROPERTIES COST 80)
set_tests_properties(cut_commit_test databases_test freshness_test locks_test promises_test recover_test
                     retries_test stale_leader_test watch_test PROPERTIES COST 50)
set_tests_properties(bounded_test control_test misses_test redis_promises_test replace_test
                     scale_test split_all_killed_test table_staleness_test time_travel_loss_test
                     watch_upgrade_test PROPERTIES COST 40)
