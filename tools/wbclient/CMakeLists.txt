wb_core(wbclient_core args.c suggest.c words.c transfer/cell.c transfer/key_sequence.c transfer/record.c
        transfer/record_csv.c transfer/record_json.c transfer/record_parts.c transfer/record_redis.c
        transfer/record_row.c transfer/table_row.c from_redis/source_url.c)
target_link_libraries(wbclient_core PUBLIC proto_json_core ${CSV_LIBRARY})

# The names of the nodes' Redis commands, for `import --dry-run`.
add_custom_command(OUTPUT redis_command_names.c COMMAND redis_names redis_command_names.c DEPENDS redis_names)

wb_program(wbclient batch.c command_line.c commands.c lines.c main.c maps.c output.c pipe.c redis_probe.c
           repl.c session.c tls.c
           admin/advice.c admin/brief.c admin/flush.c admin/node.c admin/node_view.c admin/node_wait.c
           admin/erase.c
           admin/quarantine.c admin/quarantine_drop.c admin/quarantine_retry.c admin/refused_list.c
           admin/recover.c admin/scale.c admin/scale_check.c admin/status.c
           admin/begin_again.c
           admin/status_json.c admin/upgrade.c admin/verify.c
           from_redis/mirror_keys.c from_redis/mirror_prune.c from_redis/import_redis.c from_redis/source.c
           from_redis/source_link.c redis_command_names.c
           keys/commands_hash.c keys/commands_key.c keys/commands_many.c keys/key_status.c
           top/page.c top/sample.c top/screen.c top/tables.c top/text.c top/top.c
           transfer/export.c transfer/import.c transfer/import_writer.c transfer/whole_file.c)
target_link_libraries(wbclient PRIVATE wbclient_core wbcache_static rpc_core proto_resolver PkgConfig::EDIT
                      PkgConfig::NCURSES PkgConfig::HIREDIS proto_tls Threads::Threads)
install(TARGETS wbclient RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT client)

wb_test(wbclient_words_test SOURCES test/words_test.c LIBS wbclient_core)
wb_test(wbclient_args_test SOURCES test/args_test.c LIBS wbclient_core)
wb_test(wbclient_record_test SOURCES transfer/test/record_test.c LIBS wbclient_core)
wb_test(wbclient_table_row_test SOURCES transfer/test/table_row_test.c LIBS wbclient_core)
foreach(part brief quarantine upgrade)
  wb_test(wbclient_${part}_test SOURCES admin/test/${part}_test.c ../../rpc/client/test/fake_node.c
          LIBS rpc_core Threads::Threads)
  if(BUILD_TESTING)
    add_dependencies(wbclient_${part}_test wbclient)
    set_tests_properties(wbclient_${part}_test PROPERTIES REQUIRED_FILES $<TARGET_FILE:wbclient>)
    target_compile_definitions(wbclient_${part}_test PRIVATE WBCLIENT="$<TARGET_FILE:wbclient>")
  endif()
endforeach()

wb_fuzz(from_redis/test/source_url_fuzz.c CORES wbclient_core proto_core)
wb_fuzz(transfer/test/record_fuzz.c CORES wbclient_core proto_core LIBS PkgConfig::JANSSON ${CSV_LIBRARY})
