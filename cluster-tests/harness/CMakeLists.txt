# What the scenarios share: a cluster of real processes, clients, attackers, faults of PostgreSQL.
add_library(cluster_ledger STATIC ledger.c)
target_link_libraries(cluster_ledger PUBLIC proto_shell proto_core Threads::Threads)
wb_test(ledger_test SOURCES test/ledger_test.c LIBS cluster_ledger)

# Watchers of PostgreSQL's tables; they have tests of their own.
add_library(cluster_watch STATIC postgres/fresh_watch.c postgres/row_watch.c postgres/sql_worker.c sql.c)
target_link_libraries(cluster_watch PUBLIC cluster_ledger pg_proxy PkgConfig::PQ PkgConfig::CMOCKA)
wb_test(row_watch_test SOURCES postgres/test/row_watch_test.c LIBS cluster_watch pg_test_server)

add_library(cluster_harness STATIC
            address.c cluster.c cluster_evidence.c cluster_status.c guardian.c load.c scenario.c verify.c)
target_compile_definitions(cluster_harness PRIVATE
                           WB_SOURCE_DIR="${CMAKE_SOURCE_DIR}" WB_BUILD_DIR="${CMAKE_BINARY_DIR}")
target_link_libraries(cluster_harness PUBLIC cluster_watch wbcache_static test_runner)
add_library(scenario_main STATIC scenario_main.c)
target_link_libraries(scenario_main PUBLIC cluster_harness)

# Attackers of a node, and the steady clients that must not notice them.
add_library(cluster_attackers STATIC
            attackers/attacker.c attackers/payload.c attackers/siege.c
            clients/steady.c)
target_link_libraries(cluster_attackers PUBLIC cluster_harness)

# Single requests, clients that record a history, and faults of nodes.
add_library(cluster_callers STATIC
            clients/asker.c clients/callers.c clients/raw_client.c clients/recorded_call.c faults.c
            round_judge.c)
target_link_libraries(cluster_callers PUBLIC cluster_harness cluster_history)

add_library(cluster_old_leader STATIC netns.c clients/old_leader.c clients/pinned.c)
target_link_libraries(cluster_old_leader PUBLIC cluster_callers cluster_attackers rpc_core)

add_library(cluster_filler STATIC clients/filler.c)
target_link_libraries(cluster_filler PUBLIC cluster_harness)

# Refused rows, a database that goes back in time, and an operator's commands.
add_library(cluster_operator STATIC postgres/bad_rows.c group_sums.c postgres/pg_copy.c program.c)
target_compile_definitions(cluster_operator PRIVATE WBCLIENT="${CMAKE_BINARY_DIR}/wbclient")
target_link_libraries(cluster_operator PUBLIC cluster_harness)

# Clients of the Redis port.
wb_core(cluster_redis_calls clients/redis_call.c clients/redis_call_result.c)
target_link_libraries(cluster_redis_calls PUBLIC cluster_redis_core)
wb_test(redis_call_test SOURCES clients/test/redis_call_test.c LIBS cluster_redis_calls)
add_library(cluster_redis_callers STATIC
            clients/redis_ask.c clients/redis_bulk.c clients/redis_caller.c clients/redis_callers.c
            clients/redis_client.c clients/redis_rows.c clients/redis_stale.c)
target_link_libraries(cluster_redis_callers PUBLIC cluster_redis_calls cluster_redis cluster_callers)

# An application with mapped tables.
add_library(cluster_tables STATIC
            tables/app.c tables/counters.c tables/shapes.c tables/staleness.c tables/transcript.c
            tables/twins.c tables/visitors.c tables/watch_status.c)
target_link_libraries(cluster_tables PUBLIC cluster_redis_callers cluster_operator)

# Nodes that are wrong on purpose: one does not check its lease, the other's clock is an hour ahead.
add_executable(wbnode_without_lease ${CMAKE_SOURCE_DIR}/node/main.c without_lease.c)
target_link_libraries(wbnode_without_lease PRIVATE node_shell)
target_link_options(wbnode_without_lease PRIVATE LINKER:--wrap=replica_lease_valid)
add_executable(wbnode_skewed ${CMAKE_SOURCE_DIR}/node/main.c skewed_clock.c)
target_link_libraries(wbnode_skewed PRIVATE node_shell)
target_link_options(wbnode_skewed PRIVATE LINKER:--wrap=clock_wall_ms)

# A node whose disk can be held up.
add_executable(wbnode_slow_disk ${CMAKE_SOURCE_DIR}/node/main.c slow_disk.c)
target_link_libraries(wbnode_slow_disk PRIVATE node_shell)
target_link_options(wbnode_slow_disk PRIVATE
                    LINKER:--wrap=UvWriterInit,--wrap=UvOsIoSubmit,--wrap=data_dir_is_in_memory)

# Changes of nodes, and a leader that dies in the middle of one.
add_library(cluster_members STATIC members.c)
target_link_libraries(cluster_members PUBLIC cluster_operator)
add_executable(wbnode_dying ${CMAKE_SOURCE_DIR}/node/main.c dying_leader.c)
target_link_libraries(wbnode_dying PRIVATE node_shell)
target_link_options(wbnode_dying PRIVATE LINKER:--wrap=raft_add,--wrap=raft_assign,--wrap=raft_remove
                    LINKER:--wrap=group_want_split,--wrap=state_apply_split,--wrap=replica_seed)

# Clusters that scale, and their clients.
add_library(cluster_scaling STATIC scaling.c clients/witnesses.c)
target_link_libraries(cluster_scaling PUBLIC cluster_members cluster_redis_callers)
target_compile_definitions(cluster_scaling PRIVATE WBNODE_DYING="$<TARGET_FILE:wbnode_dying>")
add_dependencies(cluster_scaling wbnode_dying)

# A node that stores wrong values.
add_executable(wbnode_wrong_value ${CMAKE_SOURCE_DIR}/node/main.c wrong_value.c)
target_link_libraries(wbnode_wrong_value PRIVATE node_shell)
target_link_options(wbnode_wrong_value PRIVATE LINKER:--wrap=state_apply_write)

# A node as the next release might be: one more feature level, and one more version of the schema.
add_executable(wbnode_next ${CMAKE_SOURCE_DIR}/node/main.c next_level.c next_schema.c)
target_link_libraries(wbnode_next PRIVATE node_shell)
target_link_options(wbnode_next PRIVATE
                    LINKER:--wrap=level_max,--wrap=level_schema_version
                    LINKER:--wrap=schema_step_sql,--wrap=state_apply_hash)
