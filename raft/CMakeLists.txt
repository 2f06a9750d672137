# The decisions: no clock, no socket, no library.
wb_core(raft_core cluster_clock.c crc.c folder_history.c greeting.c handshake.c identity.c lease.c
  link_codec.c link_queue.c log_check.c log_salvage.c member.c members_copy.c segment_scan.c send_window.c
  spread.c)
target_link_libraries(raft_core PUBLIC proto_core)
target_include_directories(raft_core PUBLIC ${RAFT_INCLUDE_DIRS}) # the structs of its messages

# Replicas on any raft_io, and their right to vote: libraft, but no event loop.
wb_shell(raft_replica replica.c replica_configuration.c replica_fsm.c replica_members.c replica_open.c
  replica_recv.c roster.c roster_database.c roster_history.c roster_members.c member_survey.c)
target_link_libraries(raft_replica PUBLIC raft_core proto_shell wb_raft)

# How nodes prove themselves to each other: OpenSSL, but no event loop.
wb_shell(raft_opening peer_address.c peer_opening.c peer_trust.c)
target_link_libraries(raft_opening PUBLIC raft_core proto_shell proto_tls PkgConfig::UV)

# A node's groups on disk and sockets.
wb_shell(raft_shell background_free.c data_dir.c group_io.c group_transport.c guarded_io.c link_stream.c
  links.c log_folder.c peer_connect.c peer_log.c peer_port.c peer_socket.c raft_host.c raft_host_poll.c
  members_query.c raft_host_nodes.c segment_fill.c snapshot_sender.c)
target_link_libraries(raft_shell PUBLIC raft_opening raft_replica proto_name_lookup PkgConfig::UV)

wb_test(raft_core_test SOURCES test/raft_core_test.c LIBS raft_core)
wb_test(member_test SOURCES test/member_test.c LIBS raft_core)
wb_test(guarded_io_test SOURCES test/guarded_io_test.c LIBS raft_shell)
if(WB_RAFT_STATIC)
  # What libraft's archive calls in place of its own.
  add_library(raft_wraps STATIC aio_end.c crc.c)
  wb_test(crc_test SOURCES test/crc_test.c LIBS wb_raft)
  wb_test(aio_end_test SOURCES test/aio_end_test.c LIBS wb_raft)
endif()
wb_test(link_codec_test SOURCES test/link_codec_test.c LIBS raft_core)
wb_test(link_queue_test SOURCES test/link_queue_test.c LIBS raft_core)
wb_test(link_stream_test SOURCES test/link_stream_test.c LIBS raft_shell test_certificates
        -Wl,--wrap=uv_try_write)
wb_test(peer_opening_test SOURCES test/peer_opening_test.c LIBS raft_opening test_certificates)
wb_test(segment_scan_test SOURCES test/segment_scan_test.c LIBS raft_core)
wb_test(log_folder_test SOURCES test/log_folder_test.c LIBS raft_shell -Wl,--wrap=fsync)
wb_test(segment_fill_test SOURCES test/segment_fill_test.c LIBS raft_shell)

if(BUILD_TESTING)
  add_library(raft_test_cluster STATIC test/test_cluster.c)
  target_link_libraries(raft_test_cluster PUBLIC raft_shell PkgConfig::CMOCKA)
endif()
wb_test(raft_host_test SOURCES test/raft_host_test.c LIBS raft_test_cluster)
wb_test(peer_port_test SOURCES test/peer_port_test.c LIBS raft_test_cluster test_certificates)
wb_test(links_test SOURCES test/links_test.c LIBS raft_test_cluster -Wl,--wrap=getaddrinfo)
wb_test(roster_test SOURCES test/roster_test.c LIBS raft_test_cluster)
wb_test(roster_database_test SOURCES test/roster_database_test.c LIBS raft_replica)
wb_test(roster_history_test SOURCES test/roster_history_test.c LIBS raft_test_cluster)
wb_test(roster_members_test SOURCES test/roster_members_test.c LIBS raft_test_cluster)
wb_test(data_dir_test SOURCES test/data_dir_test.c LIBS raft_test_cluster -Wl,--wrap=open)
wb_fuzz(log_check_fuzz CORES raft_core proto_core)
wb_fuzz(handshake_fuzz CORES raft_core proto_core)
wb_fuzz(link_fuzz CORES raft_core proto_core)
if(WB_FUZZ AND BUILD_TESTING)
  wb_fuzz(peer_opening_fuzz CORES raft_opening raft_core proto_tls proto_core)
  target_link_libraries(peer_opening_fuzz PRIVATE test_certificates proto_shell PkgConfig::UV)
endif()
