add_subdirectory(commands)
add_subdirectory(scripts)

wb_shell(fiber fiber.c)
target_link_libraries(fiber PUBLIC proto_core)

wb_core(relay_core relay/message.c relay/split.c)
target_link_libraries(relay_core PUBLIC redis_core)

wb_shell(redis_port
  redis_port.c access.c relay/back.c clear.c reset.c conn.c discovery.c
  dispatcher.c pipeline_order.c relay/front.c job.c keyed.c relay/lane.c relay/leg_queue.c
  meter.c multi.c oversize.c own.c pending.c reply.c
  scan.c script.c relay/share.c view.c walk.c)
target_link_libraries(redis_port PUBLIC access_shell fiber relay_core script_core latency_shell rpc_shell
  proto_shell)

foreach(name redis_port_test redis_port_keys_test redis_port_bounds_test redis_port_multi_test
             redis_port_log_test
             redis_port_stats_test redis_port_tables_test redis_port_script_test redis_port_database_test)
  wb_test(${name} SOURCES test/${name}.c test/redis_port_test_help.c LIBS redis_port group_test_help)
endforeach()
foreach(name relay_test relay_flow_test relay_random_test redis_port_additions_test redis_port_split_test
             discovery_test relay_once_test)
  wb_test(${name} SOURCES test/${name}.c test/relay_cluster.c test/redis_port_test_help.c
    LIBS redis_port group_test_help)
endforeach()
wb_test(relay_split_test SOURCES test/relay_split_test.c LIBS relay_core group_core)
wb_fuzz(test/relay_message_fuzz.c CORES relay_core LIBS redis_core group_core)
if(BUILD_TESTING)
  target_link_options(redis_port_script_test PRIVATE LINKER:--wrap=clock_boot_ns,--wrap=clock_thread_ns)
endif()
wb_no_circles(redis_port)
