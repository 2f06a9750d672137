# Today's Redis clients with Sentinel and write ids: see README.md.
set(command /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR})
add_test(NAME sentinel_clients_test
         COMMAND ${command} redis-py node-redis ioredis python asyncio nodejs rails
                 --increments 0 --pause-ms 20)
add_test(NAME sentinel_clients_long_test COMMAND ${command})
set_tests_properties(sentinel_clients_test sentinel_clients_long_test
                     PROPERTIES LABELS cluster COST 40 RESOURCE_LOCK sentinel_clients)
wb_long(sentinel_clients_long_test)
wb_timed(sentinel_clients_long_test)
