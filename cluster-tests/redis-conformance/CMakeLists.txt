# Compares the Redis port with a real redis-server.

# Parsing and comparing replies, and random sequences. They judge the product, so they have their own tests.
wb_core(cluster_redis_core compare.c reply.c step.c
  generator.c generator_hashes.c generator_lua.c generator_words.c
  generator_bits.c generator_lists.c
  generator_sets.c generator_zsets.c
)
target_link_libraries(cluster_redis_core PUBLIC proto_core)
add_library(cluster_redis_script STATIC script.c)
target_link_libraries(cluster_redis_script PUBLIC cluster_redis_core)
wb_test(redis_reply_test SOURCES test/reply_test.c LIBS cluster_redis_core)
wb_test(redis_script_test SOURCES test/script_test.c LIBS cluster_redis_script)

add_library(cluster_redis STATIC
  exchange.c mapped_tables.c random_part.c reference.c router.c script_part.c show.c wire.c)
target_link_libraries(cluster_redis PUBLIC cluster_redis_script cluster_harness)

wb_test(redis_conformance_test SOURCES conformance_test.c LIBS cluster_redis LABELS cluster
        ARGS --sequences 1500 --mapped 60)
target_compile_definitions(redis_conformance_test PRIVATE
                           WB_REDIS_SCRIPTS="${CMAKE_CURRENT_SOURCE_DIR}/scripts")
add_test(NAME redis_conformance_long_test COMMAND redis_conformance_test)
add_test(NAME redis_conformance_plain_test COMMAND redis_conformance_test --plain --sequences 500 --mapped 20)
add_test(NAME redis_conformance_plain_long_test COMMAND redis_conformance_test --plain)
set_tests_properties(redis_conformance_test redis_conformance_long_test redis_conformance_plain_test
                     redis_conformance_plain_long_test PROPERTIES LABELS cluster SKIP_RETURN_CODE 77
                     ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}" COST 30)
wb_long(redis_conformance_long_test redis_conformance_plain_long_test)
add_dependencies(redis_conformance_test wbnode wbclient)
