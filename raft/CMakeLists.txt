# The decisions: no clock, no socket, no library.
wb_core(raft_core disk/folder_history.c disk/identity.c libraft/configuration_entry.c libraft/crc.c
  libraft/log_check.c libraft/log_salvage.c libraft/segment_scan.c roster/cluster_clock.c
  roster/configuration_step.c roster/stored_nodes.c roster/move_end.c peer/greeting.c peer/handshake.c
  peer/link_codec.c peer/link_queue.c peer/relay_codec.c replica/lease.c spread.c)
target_link_libraries(raft_core PUBLIC proto_core)
target_include_directories(raft_core PUBLIC ${RAFT_INCLUDE_DIRS}) # the structs of its messages

# Replicas on any raft_io, and their right to vote: libraft, but no event loop.
wb_shell(raft_replica libraft/replica_configuration.c libraft/replica_recv.c roster/nodes_survey.c
  roster/roster.c roster/roster_groups.c roster/roster_nodes.c roster/roster_reports.c
  roster/roster_recovery.c
  roster/roster_vote.c replica/replica.c replica/replica_fsm.c replica/replica_nodes.c
  replica/replica_open.c)
target_link_libraries(raft_replica PUBLIC raft_core proto_shell wb_raft)

# TLS and authentication between nodes: OpenSSL, but no event loop.
wb_shell(raft_peer_setup peer/peer_address.c peer/peer_setup.c peer/peer_trust.c)
target_link_libraries(raft_peer_setup PUBLIC raft_core proto_shell proto_tls PkgConfig::UV)

# A node's groups on disk and sockets.
wb_shell(raft_shell disk/data_dir.c disk/folder_watch.c group_io.c libraft/background_free.c
  libraft/disk_io.c libraft/guarded_io.c libraft/log_folder.c libraft/log_presence.c libraft/segment_fill.c
  libraft/snapshot_check.c libraft/snapshot_sender.c
  roster/nodes_query.c peer/link_stream.c peer/links.c peer/peer_connect.c peer/peer_log.c
  peer/peer_port.c peer/peer_socket.c peer/relay_stream.c peer/relays.c raft_host.c raft_host_groups.c
  raft_host_poll.c)
target_link_libraries(raft_shell PUBLIC raft_peer_setup raft_replica proto_name_lookup PkgConfig::UV)

wb_test(raft_core_test SOURCES test/raft_core_test.c LIBS raft_core)
wb_test(configuration_step_test SOURCES roster/test/configuration_step_test.c LIBS raft_core)
wb_test(guarded_io_test SOURCES libraft/test/guarded_io_test.c LIBS raft_shell)
# What libraft's archive calls in place of its own.
add_library(raft_wraps STATIC libraft/memory_append.c)
target_include_directories(raft_wraps PRIVATE ${RAFT_INCLUDE_DIRS} ${UV_INCLUDE_DIRS})
if(WB_RAFT_STATIC)
  target_sources(raft_wraps PRIVATE libraft/aio_end.c libraft/crc.c)
  wb_test(crc_test SOURCES libraft/test/crc_test.c LIBS wb_raft)
  wb_test(aio_end_test SOURCES libraft/test/aio_end_test.c LIBS wb_raft)
endif()
wb_test(link_codec_test SOURCES peer/test/link_codec_test.c LIBS raft_core)
wb_test(link_queue_test SOURCES peer/test/link_queue_test.c LIBS raft_core)
wb_test(link_stream_test SOURCES peer/test/link_stream_test.c LIBS raft_shell test_certificates
        -Wl,--wrap=uv_try_write)
wb_test(peer_setup_test SOURCES peer/test/peer_setup_test.c LIBS raft_peer_setup test_certificates)
wb_test(segment_scan_test SOURCES libraft/test/segment_scan_test.c LIBS raft_core)
wb_test(log_folder_test SOURCES libraft/test/log_folder_test.c LIBS raft_shell -Wl,--wrap=fsync)
wb_test(segment_fill_test SOURCES libraft/test/segment_fill_test.c LIBS raft_shell)

if(BUILD_TESTING)
  add_library(raft_test_cluster STATIC test/test_cluster.c)
  target_link_libraries(raft_test_cluster PUBLIC raft_shell PkgConfig::CMOCKA)
endif()
wb_test(raft_host_test SOURCES test/raft_host_test.c LIBS raft_test_cluster)
wb_test(raft_host_disk_test SOURCES test/raft_host_disk_test.c LIBS raft_test_cluster)
if(BUILD_TESTING)
  # On tmpfs, where tools/check puts the other tests, an append is hardly ever in flight.
  set_property(TEST raft_host_test APPEND PROPERTY ENVIRONMENT TMPDIR=/var/tmp)
endif()
if(WB_RAFT_STATIC)
  wb_test(memory_append_test SOURCES libraft/test/memory_append_test.c LIBS raft_test_cluster
          -Wl,--wrap=data_dir_is_in_memory,--wrap=pwritev2,--wrap=UvOsIoSubmit)
endif()
wb_test(peer_port_test SOURCES peer/test/peer_port_test.c LIBS raft_test_cluster test_certificates)
wb_test(links_test SOURCES peer/test/links_test.c LIBS raft_test_cluster -Wl,--wrap=getaddrinfo)
wb_test(relays_test SOURCES peer/test/relays_test.c LIBS raft_test_cluster test_certificates
        -Wl,--wrap=handshake_hello_encode,--wrap=handshake_ack_encode,--wrap=uv_try_write)
wb_test(roster_test SOURCES roster/test/roster_test.c LIBS raft_test_cluster)
wb_test(roster_database_test SOURCES roster/test/roster_database_test.c LIBS raft_replica)
wb_test(roster_history_test SOURCES roster/test/roster_history_test.c LIBS raft_test_cluster)
wb_test(roster_members_test SOURCES roster/test/roster_members_test.c LIBS raft_test_cluster)
wb_test(roster_groups_test SOURCES roster/test/roster_groups_test.c LIBS raft_test_cluster
        -Wl,--wrap=data_dir_free_bytes)
wb_test(data_dir_test SOURCES disk/test/data_dir_test.c LIBS raft_test_cluster -Wl,--wrap=open)
wb_fuzz(libraft/test/log_check_fuzz.c CORES raft_core proto_core)
wb_fuzz(peer/test/handshake_fuzz.c CORES raft_core proto_core)
wb_fuzz(peer/test/link_fuzz.c CORES raft_core proto_core)
wb_fuzz(peer/test/relay_fuzz.c CORES raft_core proto_core)
wb_fuzz(peer/test/peer_setup_fuzz.c CORES raft_peer_setup raft_core proto_tls proto_core
        LIBS test_certificates proto_shell PkgConfig::UV)
