add_test(NAME slow_and_top_test COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py
         ${CMAKE_BINARY_DIR} $<TARGET_FILE:wbnode_slow_disk>)
set_tests_properties(slow_and_top_test PROPERTIES LABELS cluster
                     ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/cluster-tests/redis-clients)
wb_long(slow_and_top_test)

add_test(NAME sizes_seen_test COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/sizes.py
         ${CMAKE_BINARY_DIR})
set_tests_properties(sizes_seen_test PROPERTIES LABELS cluster
                     ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/cluster-tests/redis-clients)
wb_long(sizes_seen_test)

add_test(NAME tables_seen_test COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/tables.py
         ${CMAKE_BINARY_DIR})
set_tests_properties(tables_seen_test PROPERTIES LABELS cluster
                     ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/cluster-tests/redis-clients)
