package io.pgbaton.cli.control;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.security.PostgresTls;
import io.pgbaton.cli.setup.AgentFiles;
import io.pgbaton.cli.setup.NodeRegistration;
import io.pgbaton.cli.setup.RolePasswords;
import io.pgbaton.cli.setup.ServerPreparation;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Runs the history database as a cluster that pgbaton manages, with one node on each control host.
record HistoryCluster(ControlSetup control, HistoryServer server) {

    static final ClusterId NAME = new ClusterId("pgbaton-history");
    static final Path AGENT_CONF = HostFiles.ETC.resolve("history.conf");
    static final String UNIT = "pgbaton-agent@history";
    private static final Path STATE = HistoryServer.DATA.resolveSibling("agent");
    static final int HTTP_PORT = 8747;

    /// The monitor uses the role `pgbaton`.
    private static final String ROLE = "pgbaton_agent";
    private static final Path PASSFILE = HistoryServer.DATA.resolveSibling("pgpass");
    private static final CredentialsDirectory CREDENTIALS =
            new CredentialsDirectory(ControlSettings.SECURITY.path().resolve("history-agent"));
    private static final JsonFile<String> PASSWORD =
            new JsonFile<>(ControlSettings.SECURITY.authority().path().resolve("history-password"), String.class);

    /// Adds the steps that hand the running server over to an agent.
    void planPrimary(SetupPlan plan) {
        if (!plan.isDone("history-settings")
                && control.asAdministrator().failover().hasPrimary(NAME)) {
            throw CommandFailed.badConfig("the history database needs the cluster name " + NAME + ", which is in use");
        }
        plan.add("history-settings", "configure the history database for replication", this::configureServer);
        plan.add("history-agent", "restart the history database as the cluster " + NAME, () -> {
            writeAgentFiles();
            LocalInstallation.extend("pgbaton-history.service", "[Unit]\nConditionPathExists=!" + AGENT_CONF + "\n");
            HostCommand.of("systemctl", "disable", "--now", "pgbaton-history").run();
            startAgent();
            registration().asPrimary();
            registration().awaitReady();
        });
        // A repeated failover must not wait for an operator, and a lost commit could repeat a notification.
        plan.add(
                "history-policy",
                "make its replication synchronous",
                () -> SetupPlan.retry(
                        UNIT,
                        () -> control.cli(
                                        "cluster",
                                        "policy",
                                        "set",
                                        NAME,
                                        "synchronous_mode=on",
                                        "minimum_failover_interval=0s",
                                        "lease=10s",
                                        "hang_timeout=10s",
                                        "write_timeout=30s")
                                .run()));
    }

    private void startAgent() {
        control.installation().rotateServerLog(HistoryServer.USER, STATE.toString(), HistoryServer.USER);
        control.installation().enableWithoutRestarts(UNIT);
    }

    void cloneStandby() {
        server.prepareHost();
        issueCredentials();
        writeAgentFiles();
        startAgent();
        registration().asClone(false);
        registration().awaitReady();
    }

    private NodeRegistration registration() {
        return new NodeRegistration(
                control.session(), control.asAdministrator().failover(), NAME, new NodeId(control.id()), UNIT);
    }

    private void issueCredentials() {
        control.issue(
                new Identity.Node(control.settings().fleet(), NAME, new NodeId(control.id())),
                CREDENTIALS,
                HistoryServer.USER);
    }

    private void configureServer() {
        issueCredentials();
        PASSWORD.write(RolePasswords.random());
        PostgresTls tls = new PostgresTls(CREDENTIALS, List.of(ROLE));
        ServerPreparation.prependRules(
                HistoryServer.DATA + "/pg_hba.conf",
                HistoryServer.USER,
                Stream.concat(
                                tls.hba().stream(),
                                Stream.of("hostssl pgbaton pgbaton,pgbaton_notifier all scram-sha-256"))
                        .toList());
        server.sql(server.postgres().agentRole(ROLE, PASSWORD.read().orElseThrow(), ControlSettings.HISTORY_PORT)
                + ServerPreparation.alterSystem(Stream.concat(
                        tls.settings().stream(),
                        Stream.of("listen_addresses = '*'", "wal_keep_size = '1GB'", "hot_standby_feedback = on"))));
    }

    private void writeAgentFiles() {
        String host = control.settings().host();
        Map<String, String> settings = new TreeMap<>(
                new JsonFile<>(ControlSettings.SECURITY.authority().joinSettings(), NodeAdmission.JoinSettings.class)
                        .read()
                        .orElseThrow()
                        .agent());
        settings.put("cluster", NAME.name());
        settings.put("node_id", Integer.toString(control.id()));
        settings.put("node_name", "history-" + control.id());
        settings.put(
                "conninfo",
                "host=" + host + " port=" + ControlSettings.HISTORY_PORT + " user=" + ROLE
                        + " dbname=postgres connect_timeout=2");
        settings.put("data_directory", HistoryServer.DATA.toString());
        settings.put("state_directory", STATE.toString());
        settings.put("pg_bindir", server.postgres().bindir());
        settings.put("passfile", PASSFILE.toString());
        settings.put("credentials", CREDENTIALS.path().toString());
        settings.putAll(AgentFiles.listeners(host, HTTP_PORT));
        HostCommand.of("install", "-m", "600", "/dev/null", PASSFILE)
                .as(HistoryServer.USER)
                .run();
        HostCommand.of("tee", PASSFILE)
                .as(HistoryServer.USER)
                .reading(AgentFiles.passfile(ROLE, PASSWORD.read().orElseThrow()))
                .run();
        HostFiles.write(AGENT_CONF, AgentFiles.format(settings), "root:" + HistoryServer.USER, "640");
        control.installation()
                .program("pgbaton-agent")
                .with("--check-config", "-f", AGENT_CONF)
                .as(HistoryServer.USER)
                .run();
        // At a shutdown, the agent needs Kafka and a failover service to switch over.
        LocalInstallation.extend(UNIT + ".service", """
                [Unit]
                After=pgbaton-kafka.service pgbaton-failover.service
                [Service]
                User=pgbaton-history
                Group=pgbaton-history
                StateDirectory=
                StateDirectory=pgbaton-history
                RuntimeDirectory=pgbaton-history
                """);
    }
}
