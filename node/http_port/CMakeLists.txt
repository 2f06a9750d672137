add_custom_command(
  OUTPUT page_text.c
  COMMAND ${CMAKE_COMMAND} -DOUT=page_text.c -P ${CMAKE_CURRENT_SOURCE_DIR}/page/embed.cmake
  DEPENDS page/embed.cmake page/page.html page/page.css page/page.js
  VERBATIM)

wb_core(http_port_core metric_rows.c metrics.c overview.c overview_json.c settled.c)
target_link_libraries(http_port_core PUBLIC proto_json_core)

wb_shell(http_port http_port.c page.c page_text.c)
target_link_libraries(http_port PUBLIC http_port_core http_shell access_shell)

wb_test(http_port_test SOURCES test/http_port_test.c LIBS http_port_core http_core)
wb_test(settled_test SOURCES test/settled_test.c LIBS http_port_core)
wb_test(overview_test SOURCES test/overview_test.c LIBS http_port_core)
wb_fuzz(test/http_request_fuzz.c CORES http_core proto_core LIBS PkgConfig::SSL)
wb_fuzz(test/overview_fuzz.c CORES http_port_core proto_json_core proto_core LIBS PkgConfig::JANSSON)
if(BUILD_TESTING)
  add_test(NAME monitoring_test
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/monitoring_test ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
  set_tests_properties(monitoring_test PROPERTIES LABELS cluster)
  add_test(NAME alerts_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/alerts_test ${CMAKE_SOURCE_DIR})
  set_tests_properties(alerts_test PROPERTIES LABELS unit)
  wb_long(alerts_test monitoring_test)
endif()
