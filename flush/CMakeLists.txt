include(sql/embed.cmake)

# The core: plain data in, plain data out.
wb_core(flush_core flush_age.c flush_batch.c flush_error.c flush_plan.c flush_quarantine.c
  flush_session.c flush_session_claim.c flush_session_heartbeat.c flush_session_rows.c flush_session_server.c
  flush_slots.c schema.c sql_qualify.c tables/table_read.c tables/table_sql.c tables/table_write.c
  tables/table_drop_sql.c tables/table_value_sql.c tables/table_write_search.c tables/table_write_sql.c
        tables/table_key_sql.c tables/table_statement.c)
target_link_libraries(flush_core PUBLIC proto_core)

foreach(name flush_age_test flush_batch_test flush_error_test flush_quarantine_test flush_plan_test
             flush_slots_test schema_test sql_qualify_test table_write_search_test)
  wb_test(${name} SOURCES test/${name}.c LIBS flush_core)
endforeach()
foreach(name flush_session_test flush_session_rows_test flush_session_heartbeat_test
             flush_session_server_test)
  wb_test(${name} SOURCES test/${name}.c test/flush_session_test_help.c LIBS flush_core)
endforeach()

add_subdirectory(pg)
