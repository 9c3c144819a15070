package io.pgbaton.cli.setup;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.JsonFile;
import java.util.HashMap;
import java.util.Map;

/// A running standby that joins without a clone. It reconnects under its node name and without its slot.
record ExistingStandby(JoiningNode node, NodeAdmissionClient client) {

    private static final JsonFile<String> FORMER_SLOT =
            new JsonFile<>(SetupPlan.DIRECTORY.resolve("former-slot"), String.class);
    private static final String SYSTEM = "SELECT system_identifier FROM pg_control_system();";

    void check() {
        ServerLayout server = node.server();
        if (!server.sql(SYSTEM).equals(onPrimary(SYSTEM))) {
            throw CommandFailed.badConfig("this standby is a copy of another cluster");
        }
        if (!server.sql("SELECT status FROM pg_stat_wal_receiver WHERE to_regrole('pgbaton') IS NOT NULL;")
                .equals("streaming")) {
            throw CommandFailed.badConfig("this standby is not streaming, or has not replayed the primary's setup yet");
        }
        if (!onPrimary(
                        "SELECT count(*) FROM pg_stat_replication WHERE sync_priority > 0 AND usename <> 'pgbaton' AND current_setting('synchronous_standby_names') !~ '[*]';")
                .equals("0")) {
            throw CommandFailed.badConfig(
                    "the primary's synchronous_standby_names lists standbys by name, so renaming this one could block commits: use '*' there until all have joined");
        }
        FORMER_SLOT.write(server.sql("SHOW primary_slot_name;"));
    }

    /// An abandoned slot would retain WAL until the primary's disk is full.
    void dropFormerSlot() {
        FORMER_SLOT.read().filter(slot -> slot.matches("\\w+")).ifPresent(this::dropSlot);
    }

    private void dropSlot(String slot) {
        // The agent keeps a working connection, including its slot.
        if (node.server().sql("SHOW primary_slot_name;").equals(slot)) {
            node.server().sql("ALTER SYSTEM SET primary_slot_name = ''; SELECT pg_reload_conf();");
        }
        onPrimary(
                "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_type = 'physical' AND slot_name = '"
                        + slot + "';");
    }

    private String onPrimary(String sql) {
        ClusterView view = client.failover().view(node.cluster());
        Map<String, String> address = view.primary()
                .flatMap(view::member)
                .map(member -> member.profile().address().keywords())
                .orElseThrow(() -> CommandFailed.badConfig("cluster " + node.cluster() + " has no primary"));
        CredentialsDirectory credentials = JoiningNode.CREDENTIALS;
        Map<String, String> login = new HashMap<>(Map.of(
                "PGPASSFILE", JoiningNode.PASSFILE.toString(), "PGSSLMODE", "verify-full", "PGCONNECT_TIMEOUT", "10"));
        login.putAll(
                node.serverCa() != null
                        ? Map.of("PGSSLROOTCERT", node.serverCa())
                        : Map.of(
                                "PGSSLROOTCERT",
                                credentials.authorities().toString(),
                                "PGSSLCERT",
                                credentials.certificate().toString(),
                                "PGSSLKEY",
                                credentials.key().toString()));
        return node.server()
                .postgres()
                .program("psql")
                .with(
                        "-XqAtw",
                        "-h",
                        address.getOrDefault("host", ""),
                        "-p",
                        node.server().port(),
                        "-U",
                        JoiningNode.ROLE,
                        "-d",
                        "postgres",
                        "-c",
                        sql)
                .as(ServerLayout.USER)
                .withEnvironment(login)
                .run();
    }
}
