#!/usr/bin/python3
"""Run a suite of tests of the plain port on a cluster of its own: see README.md."""

import argparse
import fnmatch
import os
import signal
import sys
import time

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "redis-clients"))

import failover  # noqa: E402
import groups  # noqa: E402
import guarded  # noqa: E402
import large  # noqa: E402
import large_whole  # noqa: E402
import large_writes  # noqa: E402
import limits  # noqa: E402
import one_server  # noqa: E402
import order  # noqa: E402
import relay  # noqa: E402
import retries  # noqa: E402
import sentinel  # noqa: E402
import upgrade  # noqa: E402
from cluster import TIMED  # noqa: E402
from plain import Site  # noqa: E402

# Leaders stay where they are, and no request times out, even on a busy machine. Suites replace some of these.
SETTINGS = ["raft.spread_stable_ms=0", "raft.election_timeout_ms=2000", "redis.request_timeout_ms=60000",
            "flush.age_ms=20", "allow_flushdb=true"]
BALANCED = "raft.spread_stable_ms=200"

# name: the number of groups, settings, tests
SUITES = {
    "one_group": (1, [], [
        one_server.every_node_says_that_it_is_one_server,
        one_server.each_node_reads_what_another_has_just_written,
        one_server.writes_to_several_slots_are_atomic,
        one_server.a_scan_may_change_the_node_at_each_step,
        one_server.databases_are_separate,
        one_server.a_pipeline_keeps_its_order_around_listings,
        one_server.a_listing_sees_a_write_that_waits_behind_a_large_reply,
        one_server.the_commands_of_this_cache_work_at_a_follower,
        one_server.commands_that_change_the_connection_are_refused_in_a_transaction,
        one_server.clients_may_leave_before_their_replies,
        one_server.the_largest_requests_pass_the_relay,
        relay.a_lost_reply_is_repeated_as_it_was,
        relay.a_bad_message_closes_only_its_connection,
        relay.counters_are_exact_while_relay_connections_break,
        order.pipelines_keep_their_order_for_each_key,
        failover.counters_are_exact_while_leaders_fail,
        failover.a_watch_outlives_its_leader,
        failover.a_script_is_loaded_once,
        failover.a_stopping_node_answers_what_it_has_accepted,
        failover.a_stopping_node_answers_requests_that_wait,
        failover.a_new_node_serves_and_leadership_is_handed_over]),
    "retries": (1, ["limits.write_id_s=3600", "limits.write_id_bytes=512KiB"], [
        sentinel.each_node_names_the_leader_and_the_other_sentinels,
        sentinel.only_the_channels_of_sentinel_can_be_subscribed,
        sentinel.a_node_that_is_cut_off_names_no_master,
        sentinel.a_stopping_leader_announces_its_successor,
        sentinel.a_follower_lists_a_dead_node_as_failed,
        retries.a_command_is_not_begun_after_its_client_has_given_up,
        retries.a_command_that_waits_for_its_row_is_withdrawn,
        retries.the_status_tells_when_load_shortens_the_window,
        retries.a_reset_forgets_the_ids,
        retries.ids_outlive_a_split_and_a_restart_of_all_nodes]),
    "three_groups": (3, [BALANCED], [
        one_server.every_node_says_that_it_is_one_server,
        groups.commands_on_many_keys_are_split,
        groups.listings_cover_all_groups,
        groups.a_reset_flushes_and_forgets_in_all_groups,
        groups.other_commands_need_one_slot,
        groups.keys_with_one_tag_share_a_slot_in_any_database,
        one_server.a_scan_may_change_the_node_at_each_step,
        one_server.databases_are_separate,
        one_server.a_pipeline_keeps_its_order_around_listings,
        one_server.clients_may_leave_before_their_replies,
        groups.split_commands_happen_once_at_a_failover,
        failover.counters_are_exact_while_leaders_fail,
        one_server.a_large_cache_can_be_cleared_as_spring_does]),
    "three_groups_long": (3, [BALANCED], [
        order.pipelines_keep_their_order_for_each_key,
        failover.counters_are_exact_while_leaders_fail,
        failover.a_new_leader_refuses_an_old_cursor,
        failover.a_script_is_loaded_once,
        failover.a_stopping_node_answers_what_it_has_accepted]),
    "limits": (1, ["redis.request_timeout_ms=%d" % (1000 * limits.TIMEOUT_S), "limits.dirty_entries=100",
                   "limits.sessions=%d" % limits.SESSIONS], [
        limits.an_idle_node_replaces_its_expired_session,
        limits.a_pipeline_keeps_its_order_at_a_failover_with_a_full_budget,
        limits.without_a_majority_each_command_ends_in_time,
        sentinel.a_node_that_is_cut_off_sends_its_clients_away,
        relay.a_silent_relay_connection_is_replaced,
        relay.changed_bytes_in_requests_end_no_node]),
    "memory": (1, ["raft.election_timeout_ms=1500", "limits.client_bytes=%dMiB" % limits.CLIENT_MIB], [
        limits.a_pipeline_of_large_reads_is_answered_as_fast_as_its_client_reads,
        limits.large_and_unread_replies_cause_no_election_and_take_bounded_memory,
        limits.a_flood_of_requests_is_slowed_down_and_not_refused]),
    "large": (1, ["limits.memory_max=192MiB"], [
        large.random_sequences_cross_the_line_in_both_directions,
        large.large_values_outlive_their_leader_and_its_memory,
        large.a_write_logs_and_flushes_only_what_it_changes,
        large.a_transaction_may_change_one_value_many_times,
        large.limits_are_told_and_leave_the_value,
        large.a_mapped_hash_has_no_wall_either,
        large.only_the_exact_form_of_an_inner_key_is_reserved,
        large.a_refused_row_of_a_large_value_is_told_and_loses_no_other,
        large.a_repair_says_how_to_write_a_large_value_again,
        large.a_restored_database_gets_the_buckets_again,
        large.a_split_and_a_rescue_keep_large_values]),
    "large_whole": (1, ["flush.retention_s=1", "sole_writer=false", "limits.client_bytes=96MiB"], [
        large_whole.a_restore_writes_trees_again_and_no_two_keys_share_buckets,
        large_whole.without_a_tree_the_members_of_the_backup_stay,
        large_whole.sql_cannot_take_buckets_in_silence,
        large_whole.a_repair_that_drops_a_bucket_does_not_hide_the_loss,
        large_whole.a_refused_part_is_told_when_its_head_has_left_memory,
        large_whole.sql_shows_only_the_buckets_that_the_head_names,
        large_whole.a_value_does_not_grow_into_the_stray_buckets_of_a_backup,
        large_whole.counts_members_and_pages_need_no_tree,
        large_whole.a_new_leader_serves_the_buckets_that_it_has_during_an_outage,
        large_whole.a_delete_costs_a_row_for_each_bucket_that_exists,
        large_whole.two_copies_of_one_value_end,
        large_whole.an_export_does_not_mix_a_value_with_its_successor,
        large_whole.a_removal_may_change_more_buckets_than_one_log_entry_takes,
        large_whole.each_limit_refuses_the_whole_transaction_or_script,
        large_whole.a_client_may_send_a_long_pipeline_before_it_reads,
        large_whole.huge_fields_can_be_written_and_read_with_less_memory,
        large_whole.an_import_that_does_not_fit_leaves_the_key_alone,
        large_whole.a_rescue_writes_withheld_values]),
    "large_writes": (1, ["raft.election_timeout_ms=%d" % (500 if TIMED else 2000),
                         "limits.memory_max=512MiB", "raft.snapshot_trailing=64",
                         "sole_writer=false"], [  # a test inserts into wb.entry
        large_writes.large_writes_cause_no_election,
        large_writes.a_leader_that_has_announced_work_may_be_silent,
        large_writes.larger_writes_are_refused_under_a_memory_cap,
        large_writes.a_snapshot_carries_large_writes,
        large_writes.large_values_are_flushed_and_loaded,
        large_writes.a_transaction_changes_65536_members]),
    "millions": (1, ["flush.age_ms=200"], [
        large.two_million_members_arrive_through_a_killed_leader]),
    "guarded": (1, [], [
        guarded.a_stranger_cannot_open_a_relay_connection,
        guarded.prefixes_hold_while_the_leader_has_no_users_yet,
        guarded.rights_and_prefixes_hold_at_every_node,
        guarded.counters_are_exact_with_tls,
        guarded.a_command_is_not_begun_long_after_its_tls_client_has_said_goodbye]),
    "upgrade": (1, [], [
        upgrade.the_plain_port_works_once_the_leader_is_upgraded]),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath, help="the folder with wbnode and wbclient")
    parser.add_argument("suite", choices=SUITES)
    parser.add_argument("--rounds", type=int, default=os.environ.get("WBCACHE_TEST_ROUNDS") or 3,
                        help="how many faults a test causes (default: 3)")
    parser.add_argument("--only", default=os.environ.get("WBCACHE_TEST_ONLY") or "*",
                        help="only the tests whose names match, with * and ? as wildcards")
    arguments = parser.parse_args()
    group_count, settings, tests = SUITES[arguments.suite]
    tests = [test for test in tests if fnmatch.fnmatch(test.__name__, arguments.only)]
    if not tests:
        parser.error("no test of this suite matches " + arguments.only)
    sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))

    wbnode = upgrade.release_wbnode(arguments.build) if arguments.suite == "upgrade" else None
    site = Site(arguments.build, *SETTINGS, *settings, groups=group_count, old_release=bool(wbnode))
    site.rounds = arguments.rounds
    try:
        site.start_nodes(wbnode)
        for test in tests:
            began = time.monotonic()
            test(site)
            print("ok %5.1f s  %s" % (time.monotonic() - began, test.__name__))
    except BaseException:
        print("FAILED; the cluster's logs are in %s" % site.folder)
        site.stop()
        raise
    site.destroy()


if __name__ == "__main__":
    main()
