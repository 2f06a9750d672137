# Web frameworks behind HAProxy: see README.md.
# Debian's own python3, because python3-redis works with no other.
set(command /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/frameworks.py ${CMAKE_BINARY_DIR})
add_test(NAME frameworks_test COMMAND ${command})
add_test(NAME frameworks_long_test COMMAND ${command} --rounds 5 --compiled)
set_tests_properties(frameworks_test frameworks_long_test PROPERTIES LABELS cluster COST 30)
wb_long(frameworks_long_test)

foreach(guide django rails nodejs spring go)
    add_test(NAME ${guide}_guide_test
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/guides.py ${CMAKE_BINARY_DIR} ${guide})
    set_tests_properties(${guide}_guide_test PROPERTIES LABELS cluster COST 20)
endforeach()
wb_long(rails_guide_test nodejs_guide_test spring_guide_test go_guide_test)

add_test(NAME guide_faults_long_test
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/guide_faults.py ${CMAKE_BINARY_DIR})
set_tests_properties(guide_faults_long_test PROPERTIES LABELS cluster COST 40)
wb_long(guide_faults_long_test)
wb_timed(guide_faults_long_test)
