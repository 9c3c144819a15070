# Prometheus alerting rules. Load them with: rule_files: [/opt/pgbaton/share/prometheus/pgbaton.rules.yml]
# They require the metrics of the monitor, failover and notifier services. All monitors export the same fleet metrics,
# so the rules use max by (...) to produce a single alert. The runbook annotation names the alert's entry in the manual.
#
# See docs/reference/metrics.md for the metrics. To route alerts by a cluster label, join it to the expression:
#   ... * on (cluster) group_left (value) pgbaton_cluster_label{label="team"}
groups:
  - name: pgbaton
    rules:
      # Exists while the notifier sends the same problems to Alertmanager. The rules that would repeat them then pause.
      - record: pgbaton:notifier_alerting
        expr: >-
          max(max_over_time(pgbaton_notifier_alertmanager_active[3m])) == 1
          unless (max(max_over_time(pgbaton_notifier_ready[3m])) == 0 unless max_over_time(pgbaton:kafka_unreachable[3m]))
          unless max(max_over_time(pgbaton_notifier_log_available[30m])) == 0

      # The ALERTS terms keep an alert firing while no monitor is ready, because its state is then unknown.
      - alert: PgbatonTwoPrimaries
        expr: >-
          max by (cluster) (pgbaton_cluster_writers) > 1
          or (max by (cluster) (ALERTS{alertname="PgbatonTwoPrimaries",alertstate="firing"}) unless on () max(pgbaton_monitor_ready) == 1)
        labels: {severity: critical}
        annotations:
          summary: 'Split-brain: more than one node of {{ $labels.cluster }} accepts writes'
          description: 'Run "pgbaton cluster show {{ $labels.cluster }}" and stop the node that is not the registered primary.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatontwoprimaries'

      - alert: PgbatonNoPrimary
        expr: >-
          max by (cluster) (pgbaton_cluster_writers) == 0
          or (max by (cluster) (ALERTS{alertname="PgbatonNoPrimary",alertstate="firing"}) unless on () max(pgbaton_monitor_ready) == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has no writable primary'
          description: 'Run "pgbaton cluster explain {{ $labels.cluster }}" to see why no failover has completed.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnoprimary'

      # Replaces PgbatonNoPrimary if per-cluster series are disabled (pgbaton.metrics.clusters=false).
      - alert: PgbatonClustersWithoutPrimary
        expr: max(pgbaton_fleet_clusters_without_primary) > 0 unless on () count(pgbaton_cluster_writers) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} clusters have no writable primary'
          description: 'Run "pgbaton fleet show --sick" to list the affected clusters.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonclusterswithoutprimary'

      # The other reasons have a finding or a fleet-wide alert, or are an operator's choice.
      - alert: PgbatonCannotFailOver
        expr: >-
          max by (cluster, reason) (pgbaton_cluster_obstacle{reason=~"LAG_ABOVE_LIMIT|SYNCHRONOUS_QUORUM_MISSING|FAILOVER_SERVICE_UNAVAILABLE"})
          unless on (cluster) max by (cluster) (pgbaton_cluster_writers) == 0
          unless on () ALERTS{alertname=~"PgbatonFailoverServiceDown|PgbatonNobodyDecides|PgbatonKafkaUnreachable"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Cluster {{ $labels.cluster }} cannot fail over ({{ $labels.reason }})'
          description: 'Run "pgbaton cluster show {{ $labels.cluster }}" to see the obstacle and the next step.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatoncannotfailover'

      - alert: PgbatonFailover
        expr: max by (cluster) (increase(pgbaton_failovers_total[10m])) > 0 unless on () pgbaton:notifier_alerting
        labels: {severity: warning}
        annotations:
          summary: 'Cluster {{ $labels.cluster }} failed over'
          description: 'Run "pgbaton cluster explain {{ $labels.cluster }}" to see the cause and any data loss. Check that the old primary rejoins.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonfailover'

      - alert: PgbatonArchiveGap
        expr: max(increase(pgbaton_archive_gaps_total[1h])) > 0 unless on () pgbaton:notifier_alerting
        labels: {severity: warning}
        annotations:
          summary: 'WAL may be missing from the archive of a cluster'
          description: 'Point-in-time recovery across the gap is impossible. Run "pgbaton cluster event --event archive_gap" to find the cluster, then take a new base backup.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonarchivegap'

      # New findings that a reboot explains. The three minutes let the node stream again and the findings resolve.
      - record: pgbaton:findings_of_reboots
        expr: >-
          max by (cluster, finding) (
            pgbaton_findings_open{finding=~"node_silent|standby_(down|detached|lagging)|no_electable_standby|synchronous_degraded"}
          ) and on (cluster) max_over_time(pgbaton_cluster_rebooting[3m]) == 1
          unless on (cluster, finding) ALERTS{alertname="PgbatonFinding",alertstate="firing"}

      # Covers the findings that have no rule above, with their thresholds and delays. Requires the history database.
      - alert: PgbatonFinding
        expr: >-
          (max by (cluster, finding, severity) (
            pgbaton_findings_open{severity!="notice",finding!~"no_primary|two_primaries"}
            or (pgbaton_findings_open{finding="two_primaries"} unless on (cluster) pgbaton_failovers_total)
          ) > 0 unless on (cluster, finding) pgbaton:findings_of_reboots unless on () pgbaton:notifier_alerting)
          or (max by (cluster, finding, severity) (ALERTS{alertname="PgbatonFinding",alertstate="firing"}) unless on () max(pgbaton_monitor_ready) == 1)
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has the open finding {{ $labels.finding }}'
          description: 'Run "pgbaton doctor --cluster {{ $labels.cluster }}" to see the details and the fix.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonfinding'

      # Replaces the node_silent finding while the history database is unavailable.
      - alert: PgbatonNodeSilent
        expr: min by (cluster, node) (pgbaton_heartbeat_age_seconds) > 60 and on () max(pgbaton_history_up) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.node }} of {{ $labels.cluster }} is not sending heartbeats'
          description: 'Check the host, the agent and its connection to Kafka.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnodesilent'

  - name: pgbaton-services
    rules:
      - record: pgbaton:kafka_unreachable
        expr: (max(pgbaton_failover_kafka_up) or max(pgbaton_monitor_kafka_up) or max(pgbaton_notifier_kafka_up)) == 0

      - record: pgbaton:service_ready
        expr: >-
          label_replace(pgbaton_failover_ready, "component", "failover", "", "")
          or label_replace(pgbaton_monitor_ready, "component", "monitor", "", "")
          or label_replace(pgbaton_notifier_ready, "component", "notifier", "", "")

      # The notifier's own alert has the same labels, so Alertmanager merges the two.
      - alert: PgbatonKafkaUnreachable
        expr: pgbaton:kafka_unreachable
        for: 1m
        labels: {severity: critical, cluster: pgbaton-fleet}
        annotations:
          summary: 'Kafka is unreachable, and automatic failover is unavailable'
          description: 'The state of all clusters is unknown until Kafka is restored.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonkafkaunreachable'

      - alert: PgbatonServiceNotReady
        expr: >-
          max by (component, instance) (pgbaton:service_ready) == 0 unless on () pgbaton:kafka_unreachable
          unless on (instance) (pgbaton_failover_lag_seconds >= 2 or pgbaton_failover_partitions_undecided > 0)
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: 'The {{ $labels.component }} service at {{ $labels.instance }} is running but not ready'
          description: 'It is stalled, overloaded or cut off from Kafka. Its log gives the cause.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonservicenotready'

      # The loss of the last instance has its own alert.
      - alert: PgbatonInstanceDown
        expr: >-
          group by (component, instance) (max_over_time(pgbaton:service_ready[1d]) and on (job, instance) up == 0)
          and on (component) pgbaton:service_ready
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The {{ $labels.component }} service at {{ $labels.instance }} is down'
          description: 'Other instances of this service are running.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatoninstancedown'

      - alert: PgbatonFailoverServiceDown
        expr: absent(pgbaton_failover_clusters)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The failover service is down'
          description: 'No failover service is reachable, so a failed primary will not be replaced.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonfailoverservicedown'

      - alert: PgbatonNobodyDecides
        expr: min(pgbaton_failover_partitions_undecided) > 0 unless on () pgbaton:kafka_unreachable
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Some clusters are not assigned to a failover service'
          description: 'These clusters cannot fail over. Run "pgbaton service status" for details.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnobodydecides'

      # Each failover service counts only the clusters in its own partitions.
      - alert: PgbatonViewsNotRestored
        expr: sum(pgbaton_failover_clusters_awaiting_restore) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} clusters have no view in the decision log and cannot fail over'
          description: 'Kafka has lost data, and the views have not been restored.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonviewsnotrestored'

      - alert: PgbatonTopicsUnsafe
        expr: max(pgbaton_failover_topics_unsafe) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} Kafka topics have unsafe replication or retention settings'
          description: 'Run "pgbaton service status" to list the settings. See docs/reference/topics.md to change them.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatontopicsunsafe'

      - alert: PgbatonFailoverBehind
        expr: max by (instance) (pgbaton_failover_lag_seconds) >= 2 unless on () pgbaton:kafka_unreachable
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Failover service {{ $labels.instance }} is behind the heartbeats, which delays failovers'
          description: 'Add CPU, heap or failover service instances.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonfailoverbehind'

      - alert: PgbatonMonitorDown
        expr: absent(pgbaton_fleet_clusters)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The monitor service is down'
          description: 'No monitor service is reachable. The web UI, findings and cluster alerts are unavailable.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonmonitordown'

      - alert: PgbatonHistoryDown
        expr: max(pgbaton_history_up) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The history database is unavailable'
          description: 'Findings are not evaluated, and samples are lost if the outage exceeds one hour.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonhistorydown'

      - alert: PgbatonHistoryBehind
        expr: max(pgbaton_history_behind_seconds) > 300 and on () max(pgbaton_history_up) == 1 unless on () pgbaton:kafka_unreachable
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The history database is {{ $value | humanizeDuration }} behind Kafka'
          description: 'The monitors are writing records more slowly than the fleet produces them.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonhistorybehind'

      - alert: PgbatonHistoryRowsRefused
        expr: sum by (table) (increase(pgbaton_history_rows_total{result="refused"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'The history database rejected rows for {{ $labels.table }}'
          description: 'The log of the monitor service lists the rejected rows.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonhistoryrowsrefused'

      - alert: PgbatonRecordsUnreadable
        expr: sum by (topic) (increase(pgbaton_records_total{result=~"malformed|misplaced"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Topic {{ $labels.topic }} contains invalid records'
          description: 'A producer is writing malformed or misplaced records. The log of the monitor service gives their offsets.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonrecordsunreadable'

      # Every consumer counts the same record, so use max and not sum.
      - alert: PgbatonSignaturesRefused
        expr: max by (topic, reason) (increase(pgbaton_signatures_refused_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Records in {{ $labels.topic }} failed signature verification ({{ $labels.reason }})'
          description: 'Run "pgbaton service status" to see the last rejected record.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonsignaturesrefused'

      # Renewal starts with a third of the lifetime left, and is overdue with a ninth.
      - alert: PgbatonCertificateExpiring
        expr: min by (holder) (pgbaton_certificate_remaining_ratio < 1 / 9)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of {{ $labels.holder }} is overdue for renewal'
          description: 'Kafka connections fail when it expires, and no cluster can fail over without them. Run "pgbaton doctor" on that host.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatoncertificateexpiring'

      # A few failures are normal, for example when a token expires.
      - alert: PgbatonLoginsRefused
        expr: sum(increase(pgbaton_logins_refused_total[10m])) > 20
        labels: {severity: warning}
        annotations:
          summary: 'Repeated authentication failures'
          description: 'Run "pgbaton audit show" to see the source addresses.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonloginsrefused'

      - alert: PgbatonNotifierDown
        expr: absent(pgbaton_notifier_log_available)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The notifier is down'
          description: 'No notifier is reachable, so no e-mail, page or webhook is sent.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnotifierdown'

      - alert: PgbatonReceiverFailing
        expr: max by (target) (pgbaton_notifier_breaker_state > 0 and max_over_time(pgbaton_notifier_breaker_state[10m]) == 2)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'Notifications to {{ $labels.target }} are failing'
          description: 'Its circuit breaker is open. Run "pgbaton notify log" to see the last response.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonreceiverfailing'

      - alert: PgbatonNotificationsDelayed
        expr: >-
          (max(pgbaton_notifier_retry_age_seconds) > 300 or max(pgbaton_notifier_reader_holding) == 1)
          unless on () ALERTS{alertname="PgbatonReceiverFailing"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Notifications are waiting to be delivered'
          description: 'Run "pgbaton notify log --state pending" to list them.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnotificationsdelayed'

      - alert: PgbatonNotifierBehind
        expr: >-
          max(rate(pgbaton_notifier_read_delay_seconds_sum[3m]) / rate(pgbaton_notifier_read_delay_seconds_count[3m])) > 60
          unless on () ALERTS{alertname=~"PgbatonReceiverFailing|PgbatonNotificationsDelayed"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A notifier reads events more than a minute late'
          description: 'Check the CPU usage and the clock of its host, or add a notifier.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnotifierbehind'

      - alert: PgbatonDeliveryLogDown
        expr: min(pgbaton_notifier_log_available) == 0 unless max(pgbaton_history_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A notifier cannot use its database'
          description: 'Notifications continue from memory, without acknowledgments or new silences.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatondeliverylogdown'

      - alert: PgbatonNotificationsLost
        expr: sum(increase(pgbaton_notifier_dead_letters_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Notifications could not be delivered'
          description: 'All delivery attempts failed. Run "pgbaton notify log --state dead" to list the affected notifications.'
          runbook: 'docs/troubleshooting/on-call.md#pgbatonnotificationslost'
