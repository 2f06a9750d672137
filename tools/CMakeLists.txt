# The programs around a cluster: wbclient (command line), wbbench (load), wbdev (development server).
# They land at the top of the build folder, where the scripts look for them.
function(wb_program NAME)
  add_executable(${NAME} ${ARGN})
  set_target_properties(${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
endfunction()

add_subdirectory(containers)
add_subdirectory(bench/wbbench)
add_subdirectory(wbclient)
add_subdirectory(wbdev)

if(BUILD_TESTING)
  add_test(NAME manual COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check-manual ${CMAKE_BINARY_DIR})
  set_tests_properties(manual PROPERTIES LABELS unit)
  add_dependencies(unit_tests wbclient)
  add_test(NAME cluster_script
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/cluster_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME install_deps_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/install_deps_test)
  set_tests_properties(cluster_script install_deps_test PROPERTIES LABELS unit)
  wb_on_each_debian(test/new_user_test)
  add_test(NAME wbclient_transcript
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_bulk
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_bulk_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_maps
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_maps_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_additions
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_additions_test ${CMAKE_CURRENT_SOURCE_DIR})
  set(redis_test ${CMAKE_CURRENT_SOURCE_DIR}/test/wbclient_redis_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME wbclient_redis COMMAND ${redis_test})
  add_test(NAME wbclient_redis_million COMMAND ${redis_test} --million)
  set_tests_properties(wbclient_additions wbclient_redis wbclient_redis_million PROPERTIES LABELS cluster
                       ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}")
  add_test(NAME wbbench_cluster
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/wbbench_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME compare_sql_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/compare_sql_test ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME compare_board_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bench/compare-board --members 1000 --seconds 1 --rounds 1)
  add_test(NAME compare_mapped_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bench/compare-mapped --rows 1000 --seconds 1 --rounds 1
           --open-seconds 1)
  add_test(NAME compare_scale_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bench/compare-scale --nodes 3 6 --keys 100000 --seconds 1
           --rounds 1)
  add_test(NAME advise_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/advise_test ${CMAKE_CURRENT_SOURCE_DIR} ${PG_BINDIR})
  set_tests_properties(advise_test PROPERTIES LABELS cluster)
  add_test(NAME readme_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/readme_test)
  set_tests_properties(readme_test PROPERTIES SKIP_RETURN_CODE 77 COST 60)
  set_tests_properties(wbclient_transcript wbclient_bulk wbclient_maps wbbench_cluster readme_test
                       compare_sql_test compare_board_test compare_mapped_test compare_scale_test
                       PROPERTIES LABELS cluster ENVIRONMENT "WBCACHE_BUILD=${CMAKE_BINARY_DIR}")
  wb_long(wbbench_cluster)
  wb_long(wbclient_redis_million)
  wb_long(compare_sql_test compare_board_test compare_mapped_test compare_scale_test)
  wb_timed(compare_sql_test compare_board_test compare_mapped_test compare_scale_test)
endif()
