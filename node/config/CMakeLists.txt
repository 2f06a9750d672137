wb_core(config_core config_text.c)
target_link_libraries(config_core PUBLIC proto_core)
wb_fuzz(test/config_text_fuzz.c CORES config_core proto_core)

wb_shell(config_shell config.c config_environment.c config_errors.c config_instance.c config_nodes.c
  config_peers.c config_rules.c config_secrets.c config_tls.c config_users.c config_values.c)
target_link_libraries(config_shell PUBLIC access_shell raft_shell flush_shell rpc_core
                      PRIVATE config_core PkgConfig::CONFUSE PkgConfig::SSL)

wb_test(config_test SOURCES test/config_test.c LIBS config_shell test_certificates)
wb_test(config_mistakes_test SOURCES test/config_mistakes_test.c LIBS config_shell)
wb_test(config_environment_test SOURCES test/config_environment_test.c LIBS config_shell)
wb_test(config_instance_test SOURCES test/config_instance_test.c LIBS config_shell)
# From the sources, because config_shell would add all of raft and flush to the fuzzer's build.
get_target_property(sources config_shell SOURCES)
wb_fuzz(test/config_environment_fuzz.c CORES config_core access_core raft_peer_setup raft_core proto_tls
  LIBS proto_shell PkgConfig::CONFUSE PkgConfig::CRYPT PkgConfig::PQ PkgConfig::SSL
  SOURCES ${sources} ../access/password.c ../../flush/pg/pg_dsn.c)
if(BUILD_TESTING)
  target_compile_definitions(config_environment_test PRIVATE WB_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  target_compile_definitions(config_test PRIVATE WB_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  set_tests_properties(config_environment_test config_test PROPERTIES
                       REQUIRED_FILES ${CMAKE_SOURCE_DIR}/node/wbnode.conf.example)
endif()
