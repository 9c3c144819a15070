# promtool test rules pgbaton.rules.test.yml
rule_files: [pgbaton.rules.yml]
evaluation_interval: 30s
tests:
  - name: no-primary and split-brain alerts fire once for two monitors
    interval: 30s
    input_series:
      - {series: 'pgbaton_cluster_writers{cluster="orders",instance="m1"}', values: '1 1 0 0 0 0 0 1'}
      - {series: 'pgbaton_cluster_writers{cluster="orders",instance="m2"}', values: '1 1 0 0 0 0 0 1'}
      - {series: 'pgbaton_cluster_writers{cluster="billing",instance="m1"}', values: '1 2 2 1 1 1 1 1'}
      - {series: 'pgbaton_monitor_ready{instance="m1"}', values: '1x8'}
    alert_rule_test:
      - {eval_time: 90s, alertname: PgbatonNoPrimary}
      - eval_time: 2m
        alertname: PgbatonNoPrimary
        exp_alerts:
          - exp_labels: {cluster: orders, severity: critical}
            exp_annotations:
              summary: 'Cluster orders has no writable primary'
              description: 'Run "pgbaton cluster explain orders" to see why no failover has completed.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonnoprimary'
      - {eval_time: 3m30s, alertname: PgbatonNoPrimary}
      - eval_time: 30s
        alertname: PgbatonTwoPrimaries
        exp_alerts:
          - exp_labels: {cluster: billing, severity: critical}
            exp_annotations:
              summary: 'Split-brain: more than one node of billing accepts writes'
              description: 'Run "pgbaton cluster show billing" and stop the node that is not the registered primary.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatontwoprimaries'
      - {eval_time: 90s, alertname: PgbatonTwoPrimaries}

  - name: findings keep their severity, and notices do not alert
    interval: 30s
    input_series:
      - {series: 'pgbaton_findings_open{cluster="orders",finding="disk_filling",severity="error",instance="m1"}', values: '1 1 1'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="disk_filling",severity="error",instance="m2"}', values: '1 1 1'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="agent_versions_differ",severity="notice"}', values: '1 1 1'}
    alert_rule_test:
      - eval_time: 30s
        alertname: PgbatonFinding
        exp_alerts:
          - exp_labels: {cluster: orders, finding: disk_filling, severity: error}
            exp_annotations:
              summary: 'Cluster orders has the open finding disk_filling'
              description: 'Run "pgbaton doctor --cluster orders" to see the details and the fix.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfinding'

  - name: a reboot delays the findings that it causes, and keeps earlier alerts firing
    interval: 1m
    input_series:
      - {series: 'pgbaton_monitor_ready', values: '1x15'}
      - {series: 'pgbaton_cluster_rebooting{cluster="orders"}', values: '0 1x9 0x4'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="node_silent",severity="warning"}', values: '_ _ 1x13'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="standby_lagging",severity="warning"}', values: '1x12 stale'}
    alert_rule_test:
      - eval_time: 12m
        alertname: PgbatonFinding
        exp_alerts:
          - exp_labels: {cluster: orders, finding: standby_lagging, severity: warning}
            exp_annotations:
              summary: 'Cluster orders has the open finding standby_lagging'
              description: 'Run "pgbaton doctor --cluster orders" to see the details and the fix.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfinding'
      - eval_time: 14m
        alertname: PgbatonFinding
        exp_alerts:
          - exp_labels: {cluster: orders, finding: node_silent, severity: warning}
            exp_annotations:
              summary: 'Cluster orders has the open finding node_silent'
              description: 'Run "pgbaton doctor --cluster orders" to see the details and the fix.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfinding'

  - name: an unreachable node alerts directly only while the history database is down
    interval: 30s
    input_series:
      - {series: 'pgbaton_heartbeat_age_seconds{cluster="orders",node="2"}', values: '0 30 61 91 121 151 181 211'}
      - {series: 'pgbaton_history_up', values: '1 1 1 1 0 0 0 0'}
    alert_rule_test:
      - {eval_time: 90s, alertname: PgbatonNodeSilent}
      - eval_time: 3m
        alertname: PgbatonNodeSilent
        exp_alerts:
          - exp_labels: {cluster: orders, node: "2", severity: warning}
            exp_annotations:
              summary: 'Node 2 of orders is not sending heartbeats'
              description: 'Check the host, the agent and its connection to Kafka.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonnodesilent'

  - name: a missing service alerts
    interval: 30s
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '3 3 _ _ _ _ _ _ _ _ _ _ _ _ _ _'}
      - {series: 'pgbaton_fleet_clusters', values: '3x15'}
    alert_rule_test:
      - {eval_time: 30s, alertname: PgbatonFailoverServiceDown}
      - eval_time: 7m30s
        alertname: PgbatonFailoverServiceDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 'The failover service is down'
              description: 'No failover service is reachable, so a failed primary will not be replaced.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfailoverservicedown'
      - {eval_time: 7m30s, alertname: PgbatonMonitorDown}

  - name: a failover alerts for ten minutes
    interval: 1m
    input_series:
      - {series: 'pgbaton_failovers_total{cluster="orders"}', values: '0 0 1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: PgbatonFailover
        exp_alerts:
          - exp_labels: {cluster: orders, severity: warning}
            exp_annotations:
              summary: 'Cluster orders failed over'
              description: 'Run "pgbaton cluster explain orders" to see the cause and any data loss. Check that the old primary rejoins.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfailover'
      - {eval_time: 15m, alertname: PgbatonFailover}

  - name: an archive gap alerts for an hour
    interval: 1m
    input_series:
      - {series: 'pgbaton_archive_gaps_total', values: '0 0 1x70'}
    alert_rule_test:
      - eval_time: 50m
        alertname: PgbatonArchiveGap
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'WAL may be missing from the archive of a cluster'
              description: 'Point-in-time recovery across the gap is impossible. Run "pgbaton cluster event --event archive_gap" to find the cluster, then take a new base backup.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonarchivegap'
      - {eval_time: 65m, alertname: PgbatonArchiveGap}

  - name: the fleet-wide alert reports a missing primary without per-cluster series
    interval: 30s
    input_series:
      - {series: 'pgbaton_fleet_clusters_without_primary{instance="m1"}', values: '0 2 2 2 0'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PgbatonClustersWithoutPrimary}
      - eval_time: 90s
        alertname: PgbatonClustersWithoutPrimary
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: '2 clusters have no writable primary'
              description: 'Run "pgbaton fleet show --sick" to list the affected clusters.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonclusterswithoutprimary'
      - {eval_time: 2m, alertname: PgbatonClustersWithoutPrimary}

  - name: a cluster that has a primary but cannot fail over
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '2x10'}
      - {series: 'pgbaton_cluster_obstacle{cluster="orders",reason="LAG_ABOVE_LIMIT"}', values: '1x10'}
      - {series: 'pgbaton_cluster_writers{cluster="orders"}', values: '1x10'}
      - {series: 'pgbaton_cluster_obstacle{cluster="billing",reason="LAG_ABOVE_LIMIT"}', values: '1x10'}
      - {series: 'pgbaton_cluster_writers{cluster="billing"}', values: '0x10'}
    alert_rule_test:
      - {eval_time: 4m, alertname: PgbatonCannotFailOver}
      - eval_time: 6m
        alertname: PgbatonCannotFailOver
        exp_alerts:
          - exp_labels: {severity: warning, cluster: orders, reason: LAG_ABOVE_LIMIT}
            exp_annotations:
              summary: 'Cluster orders cannot fail over (LAG_ABOVE_LIMIT)'
              description: 'Run "pgbaton cluster show orders" to see the obstacle and the next step.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatoncannotfailover'

  - name: the fleet-wide alert does not fire with per-cluster series
    interval: 30s
    input_series:
      - {series: 'pgbaton_fleet_clusters_without_primary', values: '1x6'}
      - {series: 'pgbaton_cluster_writers{cluster="orders"}', values: '0x6'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PgbatonClustersWithoutPrimary}

  - name: history lag alerts even if one monitor is idle
    interval: 1m
    input_series:
      - {series: 'pgbaton_history_up{instance="m1"}', values: '1x20'}
      - {series: 'pgbaton_history_behind_seconds{instance="m1"}', values: '2 2 400x20'}
      - {series: 'pgbaton_history_behind_seconds{instance="m2"}', values: '0x22'}
    alert_rule_test:
      - {eval_time: 10m, alertname: PgbatonHistoryBehind}
      - eval_time: 13m
        alertname: PgbatonHistoryBehind
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'The history database is 6m 40s behind Kafka'
              description: 'The monitors are writing records more slowly than the fleet produces them.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonhistorybehind'

  - name: unassigned partitions alert
    interval: 30s
    input_series:
      - {series: 'pgbaton_failover_partitions_undecided{instance="f1"}', values: '0 3 3 3 3'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PgbatonNobodyDecides}
      - eval_time: 2m
        alertname: PgbatonNobodyDecides
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 'Some clusters are not assigned to a failover service'
              description: 'These clusters cannot fail over. Run "pgbaton service status" for details.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonnobodydecides'

  - name: service errors alert
    interval: 1m
    input_series:
      - {series: 'pgbaton_history_up{instance="m1"}', values: '1 0x20'}
      - {series: 'pgbaton_history_rows_total{table="events",result="refused"}', values: '0 0 2x20'}
      - {series: 'pgbaton_records_total{topic="pgbaton.events",result="malformed"}', values: '0 0 1x20'}
      - {series: 'pgbaton_notifier_dead_letters_total', values: '0 0 1x20'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PgbatonHistoryDown}
      - eval_time: 12m
        alertname: PgbatonHistoryDown
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'The history database is unavailable'
              description: 'Findings are not evaluated, and samples are lost if the outage exceeds one hour.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonhistorydown'
      - eval_time: 5m
        alertname: PgbatonHistoryRowsRefused
        exp_alerts:
          - exp_labels: {severity: warning, table: events}
            exp_annotations:
              summary: 'The history database rejected rows for events'
              description: 'The log of the monitor service lists the rejected rows.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonhistoryrowsrefused'
      - eval_time: 5m
        alertname: PgbatonRecordsUnreadable
        exp_alerts:
          - exp_labels: {severity: warning, topic: pgbaton.events}
            exp_annotations:
              summary: 'Topic pgbaton.events contains invalid records'
              description: 'A producer is writing malformed or misplaced records. The log of the monitor service gives their offsets.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonrecordsunreadable'
      - eval_time: 5m
        alertname: PgbatonNotificationsLost
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'Notifications could not be delivered'
              description: 'All delivery attempts failed. Run "pgbaton notify log --state dead" to list the affected notifications.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonnotificationslost'
      - {eval_time: 19m, alertname: PgbatonNotificationsLost}

  - name: rejected signatures and logins alert
    interval: 1m
    input_series:
      - {series: 'pgbaton_signatures_refused_total{instance="f1",topic="pgbaton.decisions",reason="forged"}', values: '0 0 1x20'}
      - {series: 'pgbaton_signatures_refused_total{instance="n1",topic="pgbaton.decisions",reason="forged"}', values: '0 0 1x20'}
      - {series: 'pgbaton_signatures_refused_total{instance="f1",topic="pgbaton.events",reason="forged"}', values: '0x22'}
      - {series: 'pgbaton_logins_refused_total{instance="m1"}', values: '0 1 2 3 3 3 3+10x3 33x15'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PgbatonSignaturesRefused}
      - eval_time: 5m
        alertname: PgbatonSignaturesRefused
        exp_alerts:
          - exp_labels: {severity: warning, topic: pgbaton.decisions, reason: forged}
            exp_annotations:
              summary: 'Records in pgbaton.decisions failed signature verification (forged)'
              description: 'Run "pgbaton service status" to see the last rejected record.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonsignaturesrefused'
      - {eval_time: 15m, alertname: PgbatonSignaturesRefused}
      - {eval_time: 5m, alertname: PgbatonLoginsRefused}
      - eval_time: 10m
        alertname: PgbatonLoginsRefused
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'Repeated authentication failures'
              description: 'Run "pgbaton audit show" to see the source addresses.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonloginsrefused'
      - {eval_time: 22m, alertname: PgbatonLoginsRefused}

  - name: an overdue certificate alerts once for all services
    interval: 1m
    input_series:
      - {series: 'pgbaton_certificate_remaining_ratio{instance="f1",holder="kafka-1:8745"}', values: '0.1x14 1x5'}
      - {series: 'pgbaton_certificate_remaining_ratio{instance="m1",holder="kafka-1:8745"}', values: '0.1x14 1x5'}
      - {series: 'pgbaton_certificate_remaining_ratio{instance="m1",holder="kafka-2:8745"}', values: '0.3x19'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PgbatonCertificateExpiring}
      - eval_time: 12m
        alertname: PgbatonCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, holder: 'kafka-1:8745'}
            exp_annotations:
              summary: 'The certificate of kafka-1:8745 is overdue for renewal'
              description: 'Kafka connections fail when it expires, and no cluster can fail over without them. Run "pgbaton doctor" on that host.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatoncertificateexpiring'
      - {eval_time: 17m, alertname: PgbatonCertificateExpiring}

  - name: unsafe topics alert once for all failover services
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_topics_unsafe{instance="f1"}', values: '6x14 0x5'}
      - {series: 'pgbaton_failover_topics_unsafe{instance="f2"}', values: '6x14 0x5'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PgbatonTopicsUnsafe}
      - eval_time: 12m
        alertname: PgbatonTopicsUnsafe
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: '6 Kafka topics have unsafe replication or retention settings'
              description: 'Run "pgbaton service status" to list the settings. See docs/reference/topics.md to change them.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatontopicsunsafe'
      - {eval_time: 17m, alertname: PgbatonTopicsUnsafe}

  - name: a lasting backlog alerts, but a short one does not
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_lag_seconds{instance="f1"}', values: '0 9 0 5 20 40 0'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PgbatonFailoverBehind}
      - eval_time: 5m
        alertname: PgbatonFailoverBehind
        exp_alerts:
          - exp_labels: {severity: critical, instance: f1}
            exp_annotations:
              summary: 'Failover service f1 is behind the heartbeats, which delays failovers'
              description: 'Add CPU, heap or failover service instances.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonfailoverbehind'
      - {eval_time: 6m, alertname: PgbatonFailoverBehind}

  - name: views that are not restored alert, but a prompt restore does not
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters_awaiting_restore{instance="f1"}', values: '0 5 0 0 2x5'}
      - {series: 'pgbaton_failover_clusters_awaiting_restore{instance="f2"}', values: '0 5 0 0 1x5'}
    alert_rule_test:
      - {eval_time: 3m, alertname: PgbatonViewsNotRestored}
      - eval_time: 7m
        alertname: PgbatonViewsNotRestored
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: '3 clusters have no view in the decision log and cannot fail over'
              description: 'Kafka has lost data, and the views have not been restored.'
              runbook: 'docs/troubleshooting/on-call.md#pgbatonviewsnotrestored'

  - name: a Kafka outage is one alert
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1x20'}
      - {series: 'pgbaton_failover_kafka_up', values: '0x20'}
      - {series: 'pgbaton_failover_ready', values: '0x20'}
      - {series: 'pgbaton_monitor_ready', values: '0x20'}
      - {series: 'pgbaton_failover_partitions_undecided', values: '3x20'}
      - {series: 'pgbaton_history_up', values: '1x20'}
      - {series: 'pgbaton_history_behind_seconds', values: '400x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="PgbatonKafkaUnreachable"}', value: 1}

  - name: a missing primary is not resolved while its state is unknown
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1x20'}
      - {series: 'pgbaton_cluster_writers{cluster="orders"}', values: '0 0 0 stale'}
      - {series: 'pgbaton_monitor_ready', values: '1 1 1 0x17'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="PgbatonNoPrimary"}', value: 1}
          - {labels: '{alertname="PgbatonServiceNotReady"}', value: 1}

  - name: the rules do not repeat the notifier
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1x20'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="node_silent",severity="error"}', values: '1x20'}
      - {series: 'pgbaton_notifier_alertmanager_active', values: '1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []

  - name: the rules replace a notifier that is down
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1 stale'}
      - {series: 'pgbaton_findings_open{cluster="orders",finding="node_silent",severity="error"}', values: '1x20'}
      - {series: 'pgbaton_notifier_alertmanager_active', values: '1 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="PgbatonFinding"}', value: 1}
          - {labels: '{alertname="PgbatonNotifierDown"}', value: 1}

  - name: an open breaker explains its backlog
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1x20'}
      - {series: 'pgbaton_notifier_breaker_state{target="slack:dba"}', values: '2x20'}
      - {series: 'pgbaton_notifier_retry_age_seconds', values: '900x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PgbatonReceiverFailing"}', value: 1}

  - name: a backlog and a lost delivery log alert
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '0x20'}
      - {series: 'pgbaton_notifier_retry_age_seconds', values: '900x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PgbatonNotificationsDelayed"}', value: 1}
          - {labels: '{alertname="PgbatonDeliveryLogDown"}', value: 1}

  - name: a notifier that stays behind alerts until it catches up
    interval: 1m
    input_series:
      - {series: 'pgbaton_notifier_read_delay_seconds_count', values: '0+10x20'}
      - {series: 'pgbaton_notifier_read_delay_seconds_sum', values: '0+900x10 9001+1x9'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="PgbatonNotifierBehind", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{}', value: 1}
      - expr: ALERTS{alertname="PgbatonNotifierBehind"}
        eval_time: 15m
        exp_samples: []

  - name: one of two instances is down
    interval: 1m
    input_series:
      - {series: 'pgbaton_failover_clusters', values: '1x20'}
      - {series: 'pgbaton_fleet_clusters', values: '1x20'}
      - {series: 'pgbaton_notifier_log_available', values: '1x20'}
      - {series: 'pgbaton_failover_ready{instance="f1"}', values: '1x20'}
      - {series: 'pgbaton_failover_ready{instance="f2"}', values: '1 stale'}
      - {series: 'up{instance="f2"}', values: '1 0x19'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PgbatonInstanceDown"}', value: 1}
