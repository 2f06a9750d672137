# Real Redis clients and a cluster: see README.md. If a client is missing, the test says what to install.
# Debian's own python3, because python3-redis works with no other.
add_test(NAME redis_clients_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR}
                 connect redis-py ioredis)
add_test(NAME redis_all_clients_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR})
add_test(NAME redis_listing_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/listing.py ${CMAKE_BINARY_DIR})
add_test(NAME redis_additions_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/additions.py ${CMAKE_BINARY_DIR})
add_test(NAME redis_script_libraries_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/libraries.py ${CMAKE_BINARY_DIR})
add_test(NAME redis_collection_libraries_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/collection_libraries.py ${CMAKE_BINARY_DIR})
add_test(NAME tls_clients_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/tls.py ${CMAKE_BINARY_DIR})
add_test(NAME access_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/access.py ${CMAKE_BINARY_DIR})
add_test(NAME access_long_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/access.py ${CMAKE_BINARY_DIR}
                 --first-release)
add_test(NAME redis_scaling_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/scaling.py ${CMAKE_BINARY_DIR})
add_test(NAME member_ports_test COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/members.py
         ${CMAKE_BINARY_DIR} $<TARGET_FILE:wbnode_next>)
set_tests_properties(redis_clients_test redis_all_clients_test redis_listing_test redis_script_libraries_test
                     redis_additions_test access_test access_long_test member_ports_test tls_clients_test
                     redis_collection_libraries_test redis_scaling_test PROPERTIES LABELS cluster)
wb_long(redis_additions_test redis_clients_test redis_collection_libraries_test)
wb_long(access_long_test tls_clients_test)
wb_long(redis_all_clients_test redis_script_libraries_test redis_scaling_test)
set_tests_properties(redis_clients_test redis_all_clients_test PROPERTIES COST 75)
set_tests_properties(member_ports_test redis_script_libraries_test PROPERTIES COST 30)
wb_timed(member_ports_test)
