# Switchovers and lagging failovers of a real standby: see run.py.
set(run /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR})
add_test(NAME standby_test COMMAND ${run})
add_test(NAME standby_long_test COMMAND ${run} --switchovers 20 --failovers 5 --groups 3)
set_tests_properties(standby_test standby_long_test PROPERTIES LABELS cluster SKIP_RETURN_CODE 77)
# Half of the switchovers must leave no record, so the nodes need the processors for their two seconds. The
# cost makes the test start first, so that it need not wait for others to end.
set_tests_properties(standby_test PROPERTIES RUN_SERIAL TRUE COST 2000)
wb_long(standby_long_test)
wb_timed(standby_long_test)
