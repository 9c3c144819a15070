package io.pgbaton.cli.control;

import io.pgbaton.authority.CaJournal;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.security.SecurityKafkaCommand;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.setup.RolePasswords;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.NodeAdmission;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// This control host, and the steps that set it up as the first one.
record ControlSetup(Session session, LocalInstallation installation, ControlSettings settings) {

    static final String LAST_STEP = "services";
    private static final SecurityDirectory SECURITY = ControlSettings.SECURITY;
    static final CredentialsDirectory ADMIN =
            new CredentialsDirectory(SECURITY.path().resolve("person-admin"));

    /// Returns this host after its setup. Kafka or the database may have been moved since, by editing the files.
    static ControlSetup existing(Session session) {
        LocalInstallation.requireRootAndSystemd();
        ControlSettings stored = ControlSettings.STORED
                .read()
                .filter(_ -> new SetupPlan(session, "init").isDone(LAST_STEP))
                .orElseThrow(() ->
                        CommandFailed.badConfig("this is not a control host: run or finish `pgbaton init` first"));
        Map<String, String> monitor = HostFiles.readProperties(ControlSettings.file(Identity.Kind.MONITOR));
        String bus = monitor.getOrDefault("pgbaton.bus", stored.bus());
        String url = monitor.getOrDefault(ControlSettings.JDBC_URL, "");
        return new ControlSetup(
                session,
                LocalInstallation.of(session.environment()),
                new ControlSettings(
                        stored.fleet(),
                        stored.host(),
                        stored.kafka() == null && ControlHosts.isEmbeddedKafka(bus) ? null : bus,
                        stored.history() == null && url.contains(":" + ControlSettings.HISTORY_PORT + "/")
                                ? null
                                : url.split("[?]", 2)[0]));
    }

    ControlHosts hosts() {
        return SECURITY.authority().controlHosts().orElseGet(() -> ControlHosts.of(settings.host()));
    }

    int id() {
        return hosts().find(settings.host())
                .orElseThrow(
                        () -> CommandFailed.badConfig(
                                "this host was removed from the control hosts: see docs/installation/control-hosts.md to add it again"))
                .id();
    }

    Optional<LocalBroker> broker() {
        return settings.kafka() == null ? Optional.of(new LocalBroker(this)) : Optional.empty();
    }

    void addSteps(SetupPlan plan, Map<String, String> kafkaLogin, Optional<HistoryServer> history) {
        if (!kafkaLogin.isEmpty()) {
            addTopicCheck(plan, () -> KafkaSecurity.of(kafkaLogin, ""));
        }
        addUsers(plan);
        plan.add(
                "ca",
                "create the CA and the certificates for " + settings.host() + " in " + SECURITY.path(),
                this::createAuthority);
        if (!plan.isDone(LAST_STEP)) {
            // Until the services have started, a repeated run can correct an address or a password.
            plan.repeat("files", "write the configuration files in " + HostFiles.ETC, () -> writeFiles(kafkaLogin));
        }
        addServers(plan, kafkaLogin.isEmpty(), history);
        if (kafkaLogin.isEmpty()) {
            addTopicCheck(
                    plan, () -> KafkaSecurity.of(new LiveCredentials(settings.credentials(Identity.Kind.FAILOVER))));
        }
        addServices(plan);
    }

    /// `login` must be the failover service's, because its permissions decide which topics it can create or repair.
    private void addTopicCheck(SetupPlan plan, Supplier<KafkaSecurity> login) {
        if (settings.kafka() != null && !plan.isDone(LAST_STEP)) {
            plan.repeat(
                    "topic-check",
                    "check the topics in Kafka at " + settings.bus(),
                    () -> new ExistingKafka(session, new KafkaEndpoint(settings.bus(), login.get())).checkTopics());
        }
    }

    void addUsers(SetupPlan plan) {
        plan.add(
                "users",
                "create a system user for each service",
                () -> HostCommand.of("systemd-sysusers", installation.home().resolve("systemd/sysusers.conf"))
                        .run());
    }

    void addServers(SetupPlan plan, boolean acls, Optional<HistoryServer> history) {
        broker().ifPresent(broker -> plan.add(
                "kafka", "start Kafka on port " + ControlSettings.KAFKA_PORT, () -> broker.start(Optional.empty())));
        history.ifPresent(
                server -> plan.add("history", "create and start the history database in " + HistoryServer.DATA, () -> {
                    server.create();
                    installation.enable("pgbaton-history.service");
                }));
        if (acls && !plan.isDone(LAST_STEP)) {
            plan.add(
                    "acls",
                    "create the ACLs in Kafka at " + settings.bus(),
                    () -> SetupPlan.retryOrAdvise(
                            settings.kafka() == null
                                    ? "see journalctl -u pgbaton-kafka"
                                    : "the brokers must trust pgbaton's CA: see docs/installation/kafka.md",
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
    }

    void addServices(SetupPlan plan) {
        plan.add(LAST_STEP, "start the failover service, the monitor and the notifier", this::startServices);
        broker().ifPresent(broker -> plan.add(
                "topics",
                "make Kafka flush decisions and expire heartbeats",
                () -> broker.change(KafkaMembership::configureTopics)));
    }

    /// Issues this host's credentials from a CA that was copied or restored.
    void issueCredentials() {
        for (Identity.Kind service : Identity.Kind.values()) {
            issue(
                    new Identity.Service(settings.fleet(), service, settings.host()),
                    settings.credentials(service),
                    "pgbaton-" + service.word());
        }
        issue(new Identity.Person(settings.fleet(), "admin", AccessRole.ADMIN.word(), "*"), ADMIN, "root");
        HostFiles.write(
                ADMIN.path().resolve("kafka.properties"),
                SecurityKafkaCommand.clientSettings(ADMIN.path()),
                "root:",
                "644");
        CliDefaults.write(settings.cliUrls(), ADMIN.path());
    }

    void issue(Identity identity, CredentialsDirectory credentials, String owner) {
        HostCommand.of("install", "-d", "-m", "700", "-o", owner, credentials.path())
                .run();
        new CredentialsWriter(authority(), CredentialsWriter.validityOf(identity))
                .write(
                        identity,
                        identity instanceof Identity.Person
                                ? List.of()
                                : CertificateHosts.withLocal(List.of(settings.host())),
                        credentials.path());
    }

    void createAuthorityDirectory() {
        HostCommand.of("install", "-d", "-m", "711", SECURITY.path()).run();
        HostCommand.of(
                        "install",
                        "-d",
                        "-m",
                        "700",
                        "-o",
                        "pgbaton-failover",
                        SECURITY.authority().path(),
                        SECURITY.authority().issued())
                .run();
        SECURITY.authority().localHost().write(settings.host());
    }

    /// Replaces the daily units that an earlier version has copied from a tarball.
    void enableTimer() {
        Path copy = Path.of("/etc/systemd/system/pgbaton-renew.service");
        if (Files.exists(copy) && !HostFiles.read(copy).contains("control sync")) {
            HostCommand.of("rm", "-f", copy.resolveSibling("pgbaton-renew.timer"), copy)
                    .run();
            HostCommand.of("systemctl", "daemon-reload").run();
        }
        installation.install("pgbaton-renew.service");
        installation.enable("pgbaton-renew.timer");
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
    }

    private void writeFiles(Map<String, String> kafkaLogin) {
        for (Identity.Kind service : Identity.Kind.values()) {
            String password = settings.history() == null
                    ? HistoryServer.passwordOf(service.word()).orElseGet(RolePasswords::random)
                    : session.environment().getOrDefault("PGBATON_HISTORY_PASSWORD", "");
            HostFiles.write(
                    ControlSettings.file(service),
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
        CliDefaults.write(settings.cliUrls(), ADMIN.path());
    }

    private void startServices() {
        enableTimer();
        for (Identity.Kind service : Identity.Kind.values()) {
            String unit = "pgbaton-" + service.word() + ".service";
            installation.install(unit);
            HostCommand.of("systemctl", "try-restart", unit).run();
            installation.enable(unit);
        }
        Session admin = session.with(login(settings.cliUrls()));
        SetupPlan.retry("pgbaton-failover", admin.failover()::requireReady);
        SetupPlan.retry("pgbaton-monitor", admin.monitor()::requireReady);
        SetupPlan.retry("pgbaton-notifier", admin.notifier()::requireReady);
    }

    static CertificateAuthority authority() {
        return CertificateAuthority.open(SECURITY.authority(), InstantSource.system());
    }

    Session asAdministrator() {
        return session.with(login(hosts().addedTo(settings.cliUrls())));
    }

    /// Returns a command of the CLI that runs as the administrator.
    HostCommand cli(Object... arguments) {
        return installation.cli(arguments).withEnvironment(login(hosts().addedTo(settings.cliUrls())));
    }

    private static Map<String, String> login(Map<String, String> urls) {
        Map<String, String> variables = new HashMap<>(urls);
        variables.put(CliDefaults.CREDENTIALS, SECURITY.authority().path().toString());
        variables.put(
                "PGBATON_TOKEN",
                new TokenIssuer(authority())
                        .issue("admin", Grant.everywhere(AccessRole.ADMIN), Duration.ofHours(8))
                        .text());
        return variables;
    }

    void printNextSteps() {
        if (SECURITY.authority().isReplica()) {
            session.print("Log in to the web UI within ten minutes: "
                    + asAdministrator().monitor().loginLink(Optional.empty()));
            session.print(
                    hosts().hosts().size() < KafkaMembership.REPLICAS
                            ? "Add a third control host. Two cannot tolerate the loss of one."
                            : "Check the control hosts with `pgbaton control show`.");
            return;
        }
        session.screen().out().print("""

                Log in to the web UI within ten minutes. Its certificate is signed by %s.
                  %s
                Within two hours, run this as root on each database host, starting with the primary:
                  pgbaton join %s --cluster NAME
                Notifications go only to the receivers that you list in %s/subscriptions.yaml.
                """.formatted(
                SECURITY.authority().certificates(),
                asAdministrator().monitor().loginLink(Optional.empty()),
                installation.cli("token", "join", "--folder", SECURITY.path()).run(),
                HostFiles.ETC));
    }

    void audit(EventKind kind, String action) {
        new CaJournal(SECURITY.authority(), InstantSource.system())
                .add(kind, ClusterId.FLEET, session.operator() + " " + action, Map.of("principal", session.operator()));
    }

    void changeHosts(UnaryOperator<ControlHosts> change) {
        CertificateAuthority.withRevocationLock(SECURITY.authority(), () -> {
            change.apply(hosts()).storeIn(SECURITY.authority().path());
            return true;
        });
        SECURITY.refreshComponents();
    }

    void becomeCaHost() {
        var _ = id();
        changeHosts(hosts -> hosts.promoting(settings.host(), Instant.now()));
        audit(EventKind.ACCESS_GRANTED, "made " + settings.host() + " the CA host");
    }
}
