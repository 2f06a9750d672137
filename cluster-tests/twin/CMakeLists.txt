# Random programs through the cache and as plain SQL: see README.md.

# The target of the same name builds what the test needs.
function(wb_twin_test NAME NODE)
  add_custom_target(${NAME})
  add_dependencies(${NAME} ${NODE} wbclient)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py
                                --build ${CMAKE_BINARY_DIR} --allow-unordered-outages ${ARGN})
  set_tests_properties(${NAME} PROPERTIES LABELS cluster COST 30)
endfunction()

set(short --programs 20 --faults-every 4)
wb_twin_test(twin_one_group_test wbnode ${short} --schemas 6)
wb_twin_test(twin_three_groups_test wbnode ${short} --schemas 4 --skip 6 --groups 3)
wb_twin_test(twin_one_group_long_test wbnode --schemas 30 --skip 100)
wb_twin_test(twin_three_groups_long_test wbnode --schemas 30 --skip 200 --groups 3)
wb_long(twin_one_group_long_test twin_three_groups_long_test)

# A node in which defects/NAME.c replaces FUNCTION. Drawn programs must find the defect.
function(wb_twin_defect NAME FUNCTION)
  add_executable(wbnode_${NAME} ${CMAKE_SOURCE_DIR}/node/main.c defects/${NAME}.c)
  target_link_libraries(wbnode_${NAME} PRIVATE node_shell)
  target_link_options(wbnode_${NAME} PRIVATE LINKER:--wrap=${FUNCTION})
  wb_twin_test(twin_finds_${NAME}_test wbnode_${NAME} --wbnode $<TARGET_FILE:wbnode_${NAME}>
               --seed 1 ${short} --schemas 6 --shrink 1 --expect-difference ${ARGN})
  set_property(TEST twin_finds_${NAME}_test APPEND PROPERTY LABELS defects)
endfunction()

wb_twin_defect(unclamped sum_parse --schedules through)
wb_twin_defect(kept_row state_row_is_remake --schedules late)
wb_twin_defect(unordered row_order_wait_before_log --schedules late --seed 7 --programs 100)

foreach(name scenarios races)
  add_custom_target(twin_${name}_test)
  add_dependencies(twin_${name}_test wbnode wbclient)
  add_test(NAME twin_${name}_test
           COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${CMAKE_BINARY_DIR})
  set_tests_properties(twin_${name}_test PROPERTIES LABELS cluster COST 60)
endforeach()
