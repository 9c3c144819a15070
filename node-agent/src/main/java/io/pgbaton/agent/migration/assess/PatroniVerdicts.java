package io.pgbaton.agent.migration.assess;

import io.pgbaton.contracts.adopt.Survey;
import java.util.List;

/// The verdicts on those of Patroni's settings whose fate does not depend on their value.
final class PatroniVerdicts {

    /// `note` can refer to the groups of the pattern `names`.
    private record Rule(Survey.Verdict verdict, String names, String note) {}

    private static final List<Rule> RULES = List.of(
            new Rule(Survey.Verdict.UNNECESSARY, "\\(misplaced\\) .*", "Patroni ignores it in this place"),
            new Rule(Survey.Verdict.MAPPED, "scope", "cluster"),
            new Rule(Survey.Verdict.MAPPED, "name|postgresql\\.name", "node_name"),
            new Rule(Survey.Verdict.MAPPED, "ttl", "policy lease, hang_timeout and write_timeout, up to 5 minutes"),
            new Rule(Survey.Verdict.MAPPED, "maximum_lag_on_failover", "policy maximum_lag"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "(primary|master)_start_timeout",
                    "policy on_crash; a restart may take as long as its recovery makes progress"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "synchronous_(mode|mode_strict|node_count)",
                    "policy synchronous_mode, synchronous_selection, synchronous_standbys and synchronous_minimum"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "slots\\..*",
                    "policy permanent_slots, or failover_slots for a logical slot"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "member_slots_ttl",
                    "policy copy_member_slots; a member's slot stays until the node is unregistered"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "postgresql\\.(connect_address|authentication\\.superuser\\.(username|sslmode|sslcert|sslkey|sslrootcert|sslcrl|sslnegotiation|gssencmode|channel_binding))",
                    "conninfo"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "postgresql\\.(pgpass|authentication\\.(superuser|replication)\\.password)",
                    "passfile, which is a new file"),
            new Rule(Survey.Verdict.MAPPED, "postgresql\\.(listen|config_dir)", "pg_ctl_options"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "postgresql\\.(parameters\\..*|custom_conf)",
                    "stays in postgresql.conf; make changes with pgbaton cluster config"),
            new Rule(
                    Survey.Verdict.MAPPED,
                    "postgresql\\.pg_(hba|ident)",
                    "stays in its file; make changes with pgbaton cluster hba"),
            new Rule(Survey.Verdict.MAPPED, "tags\\.(nofailover|failover_priority)", "priority"),
            new Rule(Survey.Verdict.UNNECESSARY, "bootstrap\\..*", "only used to create the cluster"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "consul\\.(register_service|service_.*)",
                    "register the services from pgbaton cluster connect-info"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "namespace|(etcd3?|consul|zookeeper|exhibitor|raft)\\..*",
                    "Kafka replaces the DCS"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "loop_wait|retry_timeout|primary_race_backoff",
                    "the agents send heartbeats, and retry for as long as the lease lasts"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "failsafe_mode|check_timeline|postgresql\\.(use_pg_rewind|pg_rewind.*)",
                    "always enabled"),
            new Rule(Survey.Verdict.UNNECESSARY, "ignore_slots", "the agent does not drop other clients' slots"),
            new Rule(Survey.Verdict.UNNECESSARY, "pause", "the pause ends with the adoption"),
            new Rule(Survey.Verdict.UNNECESSARY, "max_timelines_history", "the monitor keeps the history"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "postgresql\\.(use_unix_socket.*|database|proxy_address|authentication\\.rewind\\..*)",
                    "the agent connects with conninfo"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "postgresql\\.recovery_conf\\.(recovery_target_timeline|standby_mode)",
                    "the agent sets it"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "log\\..*|ctl\\..*|thread_.*|restapi\\.(thread_pool_size|request_queue_size|server_tokens|connect_address)",
                    "applies only to Patroni's own programs"),
            new Rule(
                    Survey.Verdict.UNNECESSARY,
                    "restapi\\.(auth.*|allowlist.*|verify_client|cafile|ciphers|keyfile.*)",
                    "the agent's port accepts no changes, and details require a certificate of the fleet's CA"),
            new Rule(Survey.Verdict.UNNECESSARY, "watchdog\\..*", "the guard fences the server"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "postgresql\\.authentication\\.replication\\..*",
                    "standbys connect with the superuser's TLS settings"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "postgresql\\.recovery_conf\\.(restore_command|archive_cleanup_command|recovery_end_command)",
                    "stays only on the current standbys; after --finish, run on the primary: ALTER SYSTEM SET $1 = 'VALUE'; SELECT pg_reload_conf();"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "postgresql\\.recovery_conf\\..*",
                    "the agent controls how a standby recovers"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "postgresql\\.(parameters|pg_hba|pg_ident)_(primary|replica|standby_leader).*",
                    "each node keeps the values of its current role; make them equal first"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "postgresql\\.(callbacks\\..*|before_stop)",
                    "role_change_command runs only for a start, a stop or a role change"),
            new Rule(
                    Survey.Verdict.UNSUPPORTED,
                    "maximum_lag_on_syncnode",
                    "with synchronous_selection=quorum, commits wait for the fastest standbys"),
            new Rule(Survey.Verdict.UNSUPPORTED, "tags\\.clonefrom", "use pgbaton standby clone --upstream-node-id"));

    private PatroniVerdicts() {}

    static Survey.Judged of(String name) {
        return RULES.stream()
                .filter(rule -> name.matches(rule.names()))
                .findFirst()
                .map(rule -> new Survey.Judged(
                        name, rule.verdict(), name.replaceFirst("^(?:" + rule.names() + ")$", rule.note())))
                .orElse(new Survey.Judged(name, Survey.Verdict.UNSUPPORTED, "pgbaton has no equivalent"));
    }
}
