package io.pgbaton.cli.setup;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.session.Session;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps of `pgbaton init`.
record ControlSetup(Session session, LocalInstallation installation, ControlSettings settings) {

    static final String LAST_STEP = "services";
    private static final SecurityDirectory SECURITY = ControlSettings.SECURITY;
    private static final Path ADMIN = SECURITY.path().resolve("person-admin");

    void addSteps(SetupPlan plan, Map<String, String> kafkaLogin, Optional<HistoryServer> history) {
        plan.add(
                "users",
                "create a system user for each service",
                () -> HostCommand.of("systemd-sysusers", installation.home().resolve("systemd/sysusers.conf"))
                        .run());
        plan.add(
                "ca",
                "create the CA and the certificates for " + settings.host() + " in " + SECURITY.path(),
                this::createAuthority);
        if (!plan.isDone(LAST_STEP)) {
            // Until the services have started, a repeated run can correct an address or a password.
            plan.repeat("files", "write the configuration files in " + HostFiles.ETC, () -> writeFiles(kafkaLogin));
        }
        if (settings.kafka() == null) {
            plan.add("kafka", "start Kafka on port " + ControlSettings.KAFKA_PORT, this::startBroker);
        }
        history.ifPresent(
                server -> plan.add("history", "create and start the history database in " + HistoryServer.DATA, () -> {
                    server.create();
                    installation.enable("pgbaton-history.service");
                }));
        if (kafkaLogin.isEmpty() && !plan.isDone(LAST_STEP)) {
            plan.add(
                    "acls",
                    "create the ACLs in Kafka at " + settings.bus(),
                    () -> SetupPlan.retry(
                            "pgbaton-kafka",
                            () -> installation
                                    .cli(
                                            "security",
                                            "kafka",
                                            "--apply",
                                            "--bus",
                                            settings.bus(),
                                            "--folder",
                                            SECURITY.path())
                                    .run()));
        }
        plan.add(LAST_STEP, "start the failover service, the monitor and the notifier", this::startServices);
    }

    private void createAuthority() {
        if (!Files.exists(SECURITY.adminToken())) {
            installation
                    .cli(
                            "security",
                            "init",
                            "--fleet",
                            settings.fleet(),
                            "--services",
                            settings.host(),
                            SECURITY.path())
                    .run();
        }
        installation.install("pgbaton-renew.service");
        installation.enable("pgbaton-renew.timer");
    }

    private void writeFiles(Map<String, String> kafkaLogin) {
        for (Identity.Kind service : Identity.Kind.values()) {
            String password = settings.history() == null
                    ? HistoryServer.passwordOf(service.word()).orElseGet(RolePasswords::random)
                    : session.environment().getOrDefault("PGBATON_HISTORY_PASSWORD", "");
            HostFiles.write(
                    HostFiles.ETC.resolve(service.word() + ".properties"),
                    "# All settings: " + installation.home() + "/conf/" + service.word() + ".properties\n"
                            + HostFiles.properties(settings.service(service, kafkaLogin, password)),
                    "root:pgbaton-" + service.word(),
                    "640");
        }
        Path subscriptions = HostFiles.ETC.resolve("subscriptions.yaml");
        if (!Files.exists(subscriptions)) {
            HostFiles.write(
                    subscriptions,
                    "# Examples: " + installation.home() + "/conf/subscriptions.yaml\npage: "
                            + settings.url(Identity.Kind.MONITOR) + "\nsubscriptions: []\n",
                    "root:pgbaton-notifier",
                    "640");
        }
        new JsonFile<>(SECURITY.authority().joinSettings(), NodeAdmission.JoinSettings.class)
                .write(new NodeAdmission.JoinSettings(settings.agent(kafkaLogin), settings.cliUrls()));
        CliDefaults.write(settings.cliUrls(), ADMIN);
    }

    private void startBroker() {
        Path file = HostFiles.ETC.resolve("kafka.properties");
        Identity broker = new Identity.Server(settings.fleet(), "kafka");
        CredentialsDirectory credentials = SECURITY.component(broker);
        HostCommand.of("install", "-d", "-m", "700", "-o", "pgbaton-kafka", credentials.path())
                .run();
        new CredentialsWriter(authority(), CredentialsWriter.validityOf(broker))
                .write(
                        broker,
                        Stream.of(settings.host(), "127.0.0.1").distinct().toList(),
                        credentials.path());
        // Formatted storage is bound to the cluster ID in an existing file.
        HostFiles.write(
                file,
                Files.exists(file)
                        ? HostFiles.read(file)
                        : settings.broker(
                                HostFiles.readProperties(installation.home().resolve("conf/kafka.properties")),
                                credentials),
                "root:",
                "644");
        installation.enable("pgbaton-kafka.service");
    }

    private void startServices() {
        for (Identity.Kind service : Identity.Kind.values()) {
            String unit = "pgbaton-" + service.word() + ".service";
            installation.install(unit);
            HostCommand.of("systemctl", "try-restart", unit).run();
            installation.enable(unit);
        }
        Session admin = asAdministrator();
        SetupPlan.retry("pgbaton-failover", admin.failover()::requireReady);
        SetupPlan.retry("pgbaton-monitor", admin.monitor()::requireReady);
        SetupPlan.retry("pgbaton-notifier", admin.notifier()::requireReady);
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.open(SECURITY.authority(), InstantSource.system());
    }

    private Session asAdministrator() {
        Map<String, String> variables = new HashMap<>(settings.cliUrls());
        variables.put(CliDefaults.CREDENTIALS, SECURITY.authority().path().toString());
        variables.put(
                "PGBATON_TOKEN",
                new TokenIssuer(authority())
                        .issue("admin", Grant.everywhere(AccessRole.ADMIN), Duration.ofHours(8))
                        .text());
        return session.with(variables);
    }

    void printNextSteps() {
        session.screen().out().print("""

                Log in to the web UI within ten minutes. Its certificate is signed by %s.
                  %s
                Within two hours, run this as root on each database host, starting with the primary:
                  pgbaton join %s --cluster NAME
                Nobody is notified until you add receivers to %s/subscriptions.yaml.
                """.formatted(
                SECURITY.authority().certificates(),
                asAdministrator().monitor().loginLink(Optional.empty()),
                installation.cli("token", "join", "--folder", SECURITY.path()).run(),
                HostFiles.ETC));
    }
}
