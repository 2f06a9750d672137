# Alert rules for Prometheus. They expect one job for each cluster: see docs/operate/monitoring.md.
groups:
  - name: wbcache
    rules:
      # 1 for each job that scrapes a cluster: its name says so, or one of its nodes has answered once. The
      # last line keeps that knowledge through an outage of any length.
      - record: job:wbcache:scraped
        expr: |
          group by (job) (
            up{job=~"wbcache.*"}
            or up and on (job) last_over_time(wbcache_node_id[1d])
            or up and on (job) last_over_time(job:wbcache:scraped[1d]))
      - alert: WbcacheNotScraped
        expr: |
          (last_over_time(job:wbcache:scraped[1d]) unless on (job) up)
          or absent(last_over_time(job:wbcache:scraped[1d]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus knows no node of a cluster"
          description: Give the job its targets, and a name that begins with wbcache.
      - alert: WbcacheNodeDown
        expr: up == 0 and on (job) job:wbcache:scraped
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Start the node, or see Prometheus' page of targets. Stop no other node meanwhile.
      - alert: WbcacheNodeUnready
        expr: wbcache_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: It knows no leader or has no vote. See wbclient status, and stop no other node.
      - alert: WbcachePeerMissing
        expr: wbcache_nodes_connected < wbcache_nodes
        for: 2m
        labels: {severity: warning, problem: no-answer}
        annotations:
          summary: "{{ $labels.instance }} does not hear all nodes"
          description: Check the missing node, and the network between the peer ports.
      - alert: WbcacheNoLeader
        expr: count by (job) (max by (job, group) (wbcache_group_ready) == 0)
        for: 30s
        labels: {severity: critical, problem: no-leader}
        annotations:
          summary: "Groups without a ready leader: {{ $value }}"
          description: See that a majority of the nodes runs and is connected.
      # After `wbclient scale`, only the nodes that hold a group have its metrics.
      - alert: WbcacheGroupsUnseen
        expr: |
          max by (job) (wbcache_groups)
          - (count by (job) (group by (job, group) (wbcache_group_ready))
            or 0 * max by (job) (wbcache_groups)) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Groups that no scraped node holds: {{ $value }}"
          description: Give Prometheus every node as a target. If it has all, see wbclient status.
      - alert: WbcacheAllNodesDown
        expr: max by (job) (up) == 0 and on (job) job:wbcache:scraped
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node answers"
          description: Start the nodes, or check the password and certificate that Prometheus uses.
      - alert: WbcacheFlushHalted
        expr: count by (job) (wbcache_group_flush_error{flush_error_class="halt"})
        for: 1m
        labels: {severity: critical, problem: flush-halted}
        annotations:
          summary: "Groups whose flush is halted: {{ $value }}"
          description: wbclient status has the cause. See docs/reference/status.md.
      - alert: WbcacheDatabaseAway
        expr: count by (job) (wbcache_group_flush_error{flush_error_class="outage"})
        for: 1m
        labels: {severity: warning, problem: database-away}
        annotations:
          summary: "PostgreSQL is away"
          description: Bring it back before the dirty budget is full.
      - alert: WbcacheDatabaseBehind
        expr: |
          max by (job) (wbcache_group_oldest_dirty_seconds - wbcache_group_flush_age_seconds
            and wbcache_group_ready == 1) > 60
        for: 2m
        labels: {severity: warning, problem: flush-behind}
        annotations:
          summary: "The flush is {{ $value | humanizeDuration }} late"
          description: Look for locks and load in PostgreSQL, and at wbclient flush status.
      - alert: WbcacheDirtyBudgetShort
        expr: |
          max by (job) (
            wbcache_group_dirty_bytes / ignoring (group) group_left wbcache_dirty_max_bytes > 0.8
            or (wbcache_group_dirty_keys + wbcache_group_quarantined_keys)
              / ignoring (group) group_left wbcache_dirty_max_keys > 0.8)
        for: 1m
        labels: {severity: critical, problem: dirty-budget}
        annotations:
          summary: "{{ $value | humanizePercentage }} of a dirty budget is used"
          description: Writes are refused when it is full. Let PostgreSQL catch up, or write less.
      # Rows that wait to be discarded need nobody. Nodes of older releases do not report such rows.
      - alert: WbcacheQuarantine
        expr: |
          sum by (job) (max by (job, group) (
            wbcache_group_quarantined_keys - wbcache_group_quarantined_to_discard_keys
            or wbcache_group_quarantined_keys)) > 0
        for: 5m
        labels: {severity: warning, problem: quarantine}
        annotations:
          summary: "Rows that PostgreSQL refuses: {{ $value }}"
          description: See wbclient quarantine list.
      - alert: WbcacheRowsLost
        expr: sum by (job) (max by (job, group) (wbcache_group_lost_rows)) > 0
        labels: {severity: critical, problem: rows-lost}
        annotations:
          summary: "PostgreSQL went back in time, and lost rows: {{ $value }} were counted"
          description: >-
            Run wbclient verify --repair soon, write the lost rows of mapped tables again, then run
            wbclient flush acknowledge-loss.
      - alert: WbcacheIdsInDoubt
        expr: max by (job) (wbcache_in_doubt_writes) > 0
        labels: {severity: critical, problem: ids-in-doubt}
        annotations:
          summary: "Writes from the time of a failover whose ids other rows may have: {{ $value }}"
          description: >-
            Pass the rows of SELECT * FROM wb.dropped WHERE reason = 'in doubt' to wb.apply_dropped, or delete
            them. See docs/operate/dropped.md#after-a-failover.
      - alert: WbcacheReplicasDiffer
        expr: wbcache_group_differs_from > 0
        labels: {severity: critical, problem: replicas-differ}
        annotations:
          summary: "Group {{ $labels.group }} on {{ $labels.instance }} differs from its leader"
          description: wbclient status names the odd node. See docs/operate/data-folder.md.
      - alert: WbcacheMappingBroken
        expr: max by (job) (wbcache_mappings_broken) > 0
        for: 1m
        labels: {severity: critical, problem: broken-mapping}
        annotations:
          summary: "A mapped table no longer fits its mapping"
          description: See wbclient maps.
      - alert: WbcacheDiskLow
        expr: wbcache_disk_low == 1
        labels: {severity: critical, problem: disk-low}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full"
          description: Free space, but delete nothing in data_dir.
      - alert: WbcacheCertificateExpires
        expr: wbcache_certificate_expires_soon == 1
        labels: {severity: warning, problem: certificate-expires}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires soon"
          description: Renew it, and send the node SIGHUP.
      - alert: WbcacheLoginsFail
        expr: increase(wbcache_login_failures_total[10m]) > 20
        labels: {severity: warning}
        annotations:
          summary: "Logins fail on {{ $labels.instance }}"
          description: The node's log has their addresses.
      - alert: WbcacheReloadFailed
        expr: wbcache_reload_failed == 1
        labels: {severity: warning, problem: reload-failed}
        annotations:
          summary: "{{ $labels.instance }} has refused its new configuration"
          description: It runs with the old one. wbclient status has the error. Correct it, and reload again.
      # Each change of a leader causes a few UNAVAILABLE and UNKNOWN, so these count only above 1 % of all
      # requests. Mistakes of clients, such as NO_PERMISSION, raise no alert.
      - alert: WbcacheRequestsRefused
        expr: |
          sum by (job, cause) (rate(wbcache_refusals_total{
            cause=~"DATABASE_DOWN|OVERLOADED|NO_SPACE|HALTED|CORRUPT|TIMEOUT"}[3m])) > 0
          or sum by (job, cause) (rate(wbcache_refusals_total{cause=~"UNAVAILABLE|UNKNOWN"}[3m]))
            > on (job) group_left 0.01 * sum by (job) (
              rate(wbcache_client_requests_total[3m]) + rate(wbcache_redis_requests_total[3m]))
        for: 5m
        labels: {severity: critical, problem: requests-refused}
        annotations:
          summary: "{{ $value | humanize }} requests a second are refused with {{ $labels.cause }}"
          description: See wbclient status, and Refusals in docs/operate/monitoring.md.
      - alert: WbcacheClientsRefused
        expr: |
          sum by (job) (increase(wbcache_cross_slot_refusals_total[10m])
            + increase(wbcache_old_client_refusals_total[10m])) > 0
        labels: {severity: warning, problem: clients-refused}
        annotations:
          summary: "Requests that worked before wbclient scale are refused"
          description: wbclient status names the clients, and says what to change.
      - alert: WbcacheRequestsSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, instance, le) (rate(wbcache_key_request_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "1 % of the requests on {{ $labels.instance }} take over {{ $value | humanizeDuration }}"
          description: The node's log says where the time goes. See docs/operate/monitoring.md.
      # Without evictions, misses are first reads of keys, and more memory would not help.
      - alert: WbcacheHitRateLow
        expr: |
          sum by (job) (rate(wbcache_group_hits_total[10m]))
            / sum by (job) (rate(wbcache_group_hits_total[10m]) + rate(wbcache_group_misses_total[10m])) < 0.5
          and sum by (job) (rate(wbcache_group_misses_total[10m])) > 10
          and sum by (job) (rate(wbcache_group_evicted_keys_total[10m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of the reads are answered from memory"
          description: The keys in use do not fit. Raise limits.memory_max.
      # Each problem that wbclient status shows, unless an alert above with that label is pending or fires.
      - alert: WbcacheCriticalProblem
        expr: |
          count by (job, problem) (wbcache_problem{severity="critical"})
          unless on (job, problem) ALERTS{alertname=~"Wbcache.*", alertname!~".*Problem"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nodes that see the problem {{ $labels.problem }}: {{ $value }}"
          description: wbclient status says what to do.
      - alert: WbcacheProblem
        expr: |
          count by (job, problem) (wbcache_problem{severity="warning"})
          unless on (job, problem) ALERTS{alertname=~"Wbcache.*", alertname!~".*Problem"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Nodes that see the problem {{ $labels.problem }}: {{ $value }}"
          description: wbclient status says what to do.
