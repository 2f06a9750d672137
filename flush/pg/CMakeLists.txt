# The shell: libpq on libuv.
wb_shell(flush_shell flush/pg_fence.c flush/pg_fence_acquire.c flush/pg_fence_survey.c
  flush/pg_flusher.c flush/pg_migrator.c flush/pg_statements.c flush/pg_tables.c
  load/pg_load_answer.c load/pg_load_members.c load/pg_load_request.c load/pg_load_table.c load/pg_loader.c
  load/pg_loader_tables.c load/pg_watcher.c pg_client.c pg_connect_error.c pg_connection.c pg_dial.c pg_dsn.c
  pg_identify.c pg_link.c
  pg_pooler_check.c pg_result.c pg_server_check.c)
target_link_libraries(flush_shell PUBLIC flush_core proto_shell PkgConfig::UV PkgConfig::PQ PkgConfig::SSL
                      proto_name_lookup)

wb_test(pg_connect_error_test SOURCES test/pg_connect_error_test.c LIBS flush_shell)
wb_test(pg_dsn_test SOURCES test/pg_dsn_test.c LIBS flush_shell)
wb_fuzz(test/pg_dsn_fuzz.c CORES proto_core SOURCES pg_dsn.c LIBS PkgConfig::PQ)

if(NOT BUILD_TESTING)
  return()
endif()

# Tests against a real server need the server's programs.
file(GLOB pg_folders /usr/lib/postgresql/*/bin)
list(SORT pg_folders COMPARE NATURAL ORDER DESCENDING)
find_path(PG_BINDIR NAMES initdb HINTS ENV WBCACHE_PG_BINDIR ${pg_folders} ENV PATH) # as in tools/cluster
if(NOT PG_BINDIR)
  message(FATAL_ERROR "PostgreSQL's initdb was not found. Install Debian's package postgresql, or set "
                      "PG_BINDIR to the folder with initdb and postgres.")
endif()
add_library(pg_test_server STATIC test/pg_test_server.c test/test_database.c)
target_compile_definitions(pg_test_server PRIVATE WB_PG_BINDIR="${PG_BINDIR}")
target_link_libraries(pg_test_server PUBLIC PkgConfig::PQ PkgConfig::CMOCKA)

# A proxy to a server that delays, cuts and changes what passes; also for the tests of other modules.
add_library(pg_proxy STATIC test/pg_proxy.c)
target_link_libraries(pg_proxy PUBLIC proto_core Threads::Threads)

add_library(flusher_probe STATIC test/flusher_probe.c test/loader_probe.c)
target_link_libraries(flusher_probe PUBLIC flush_shell pg_test_server pg_proxy PkgConfig::CMOCKA)
foreach(source test/flush_error_pg test/schema_pg flush/test/pg_cut flush/test/pg_fence flush/test/pg_flusher
               flush/test/pg_hash flush/test/pg_isolate flush/test/pg_heartbeat flush/test/pg_fence_lock
               flush/test/pg_fence_split flush/test/pg_types load/test/pg_loader_rows load/test/pg_loader)
  get_filename_component(name ${source}_test NAME)
  wb_test(${name} SOURCES ${source}_test.c LIBS flusher_probe LABELS database)
endforeach()
wb_timed(pg_fence_lock_test)
foreach(name pg_table_write_test pg_table_write_random_test pg_table_additions_test)
  wb_test(${name} SOURCES flush/test/${name}.c flush/test/write_probe.c LIBS flusher_probe LABELS database)
endforeach()
add_library(connection_probe STATIC test/connection_probe.c)
target_link_libraries(connection_probe PUBLIC flush_shell pg_test_server pg_proxy)
foreach(name pg_connection_test pg_pooler_check_test pg_server_check_test)
  wb_test(${name} SOURCES test/${name}.c LIBS connection_probe LABELS database)
endforeach()
wb_test(pg_watcher_test SOURCES load/test/pg_watcher_test.c LIBS flusher_probe LABELS database)
foreach(name pg_load_members_test pg_load_table_test pg_loader_tables_test)
  wb_test(${name} SOURCES load/test/${name}.c load/test/table_load_probe.c LIBS flusher_probe LABELS database)
endforeach()
foreach(name search_path_test map_rights_test)
  wb_test(${name} SOURCES test/${name}.c load/test/table_load_probe.c flush/test/write_probe.c LIBS
          flusher_probe LABELS database)
endforeach()
wb_test(pg_identify_test SOURCES test/pg_identify_test.c LIBS connection_probe LABELS database)
wb_test(pg_dial_test SOURCES test/pg_dial_test.c test/tls_proxy.c LIBS connection_probe LABELS database)
target_link_options(pg_dial_test PRIVATE LINKER:--wrap=getaddrinfo)
wb_test(pg_migrator_test
        SOURCES flush/test/pg_migrator_test.c ${CMAKE_SOURCE_DIR}/cluster-tests/harness/next_schema.c
        LIBS flusher_probe LABELS database)
target_link_options(pg_migrator_test PRIVATE LINKER:--wrap=schema_step_sql)
add_library(catalog_probe STATIC test/catalog_probe.c)
target_link_libraries(catalog_probe PUBLIC flusher_probe)
foreach(name map_additions_test map_call_test map_fence_test map_ids_test map_members_test
             map_max_age_test map_pattern_test map_roles_test map_suggest_test)
  wb_test(${name} SOURCES test/${name}.c LIBS catalog_probe LABELS database)
endforeach()
target_compile_definitions(schema_pg_test PRIVATE SQL_PAGE="${CMAKE_SOURCE_DIR}/docs/reference/sql.md")
