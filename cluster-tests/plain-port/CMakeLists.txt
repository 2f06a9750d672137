# The plain port of real clusters: see README.md.
function(wb_plain_port_test name)
  add_test(NAME plain_${name}_test
           COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR} ${ARGN})
  set_tests_properties(plain_${name}_test PROPERTIES LABELS cluster SKIP_RETURN_CODE 77 COST 30)
endfunction()

wb_plain_port_test(one_group one_group)
wb_plain_port_test(three_groups three_groups --rounds 1)
wb_plain_port_test(limits limits --rounds 1)
wb_plain_port_test(large_writes large_writes --only large*)
wb_plain_port_test(guarded guarded)
wb_plain_port_test(retries retries)
wb_plain_port_test(large large --rounds 1)
wb_plain_port_test(large_whole large_whole)

wb_plain_port_test(one_group_long one_group --only counters_* --rounds 30)
wb_plain_port_test(three_groups_long three_groups_long --rounds 9)
wb_plain_port_test(limits_long limits --rounds 12)
wb_plain_port_test(large_long large --only random_* --rounds 20)
wb_plain_port_test(large_writes_long large_writes)
wb_plain_port_test(millions millions)
wb_plain_port_test(memory memory)
wb_plain_port_test(upgrade upgrade)
wb_long(plain_one_group_long_test plain_three_groups_long_test plain_limits_long_test plain_memory_test
        plain_large_long_test plain_large_writes_long_test plain_millions_test plain_upgrade_test
        plain_large_whole_test)
wb_timed(plain_one_group_test plain_limits_test plain_large_writes_long_test plain_memory_test
         plain_millions_test)
