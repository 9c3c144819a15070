package io.pgbaton.cli.control;

import io.pgbaton.cli.client.ServiceAddresses;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.setup.InstalledPostgres;
import io.pgbaton.cli.setup.RolePasswords;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton init`: sets up a control host.
@Command(
        name = "init",
        customSynopsis = "pgbaton init --host NAME [OPTIONS]",
        description = {
            "Sets up this host as the control host of a fleet: the CA, Kafka, the history database and the three services. Prints a link to the web UI and the command for the database hosts.",
            "--host is the name or IPv4 address at which other hosts reach this one. Run the command as root. Running it again finishes an interrupted setup, and prints a new link and token."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton init --host control.example.org",
            "  pgbaton init --host control2.example.org --join TOKEN",
            "  pgbaton init --host control.example.org --restore control.tar.gz",
            "  pgbaton init --host 10.0.0.5 --kafka k1:9093,k2:9093 --kafka-config client.properties"
        })
public final class InitCommand implements Verb {

    private static final String NEW_FLEET = "for a new fleet";
    private static final JsonFile<String> ORIGIN =
            new JsonFile<>(SetupPlan.DIRECTORY.resolve("init-origin"), String.class);

    @Option(names = "--fleet", paramLabel = "NAME", description = "Name of the fleet (default: main)")
    private String fleet = "main";

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT[,...]",
            description = "Use these brokers instead of the embedded one")
    private @Nullable String kafka;

    @Option(
            names = "--kafka-config",
            paramLabel = "FILE",
            description = "Kafka client properties with the login for --kafka (default: the fleet's certificates)")
    private @Nullable Path kafkaConfig;

    @Option(
            names = "--history",
            paramLabel = "URL",
            description =
                    "Use this database instead of a local one, such as jdbc:postgresql://db/pgbaton?user=pgbaton. The password is read from PGBATON_HISTORY_PASSWORD")
    private @Nullable String history;

    @Option(
            names = "--pg-bindir",
            paramLabel = "DIR",
            description = "PostgreSQL programs for the local history database (default: the newest installed)")
    private @Nullable Path bindir;

    @Option(
            names = "--join",
            paramLabel = "TOKEN",
            description =
                    "Add this host to a fleet's control hosts, with a token from `pgbaton control invite` or @FILE")
    private @Nullable String join;

    @Option(
            names = "--restore",
            paramLabel = "FILE",
            description = "Replace all control hosts with this one, from a file of `pgbaton control backup`")
    private @Nullable Path restore;

    @Option(
            names = "--revocations",
            paramLabel = "FILE",
            description = "With --restore: a node's current revoked.crl, which has the revocations since the backup")
    private @Nullable Path revocations;

    @Option(names = "--dry-run", description = "Show the plan, without changing anything")
    private boolean dryRun;

    @Override
    public boolean usesHost() {
        return true;
    }

    @Override
    public ExitCode call(Session session) {
        checkOptions();
        ControlSettings settings = settings(session);
        Map<String, String> kafkaLogin = kafkaLogin();
        LocalInstallation.requireRootAndSystemd();
        SetupPlan.exclusively(() -> setUp(session, settings, kafkaLogin));
        return ExitCode.SUCCESS;
    }

    private void checkOptions() {
        boolean describesFleet = kafka != null || kafkaConfig != null || history != null || !fleet.equals("main");
        if (Stream.of(describesFleet, join != null, restore != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw CommandFailed.badConfig(
                    "--join and --restore cannot be combined with each other, or with --fleet, --kafka or --history");
        }
        if (revocations != null
                && (restore == null || PemFile.revocations(revocations).isEmpty())) {
            throw CommandFailed.badConfig("--revocations requires --restore and an existing revocation list");
        }
    }

    private void setUp(Session session, ControlSettings given, Map<String, String> kafkaLogin) {
        LocalInstallation installation = LocalInstallation.of(session.environment());
        if (!Files.isDirectory(installation.home().resolve("lib/failover"))) {
            throw CommandFailed.badConfig("the services are not installed: install the package pgbaton-server");
        }
        SetupPlan plan = new SetupPlan(session, "init");
        String origin = join != null ? "with --join" : restore != null ? "with --restore" : NEW_FLEET;
        Optional<ControlSettings> earlier = ControlSettings.STORED.read();
        String firstOrigin = ORIGIN.read().orElse(NEW_FLEET);
        boolean onlyLink = plan.isDone(ControlSetup.LAST_STEP) && origin.equals(NEW_FLEET);
        if (earlier.isPresent() && !origin.equals(firstOrigin) && !onlyLink) {
            throw CommandFailed.badConfig("this host's setup was started " + firstOrigin + ": repeat that command");
        }
        Function<ControlSettings, ControlSetup> checked = settings -> {
            earlier.ifPresentOrElse(stored -> requireSame(stored, settings, plan), () -> checkHost(settings));
            return new ControlSetup(session, installation, settings);
        };
        ControlSetup setup;
        if (join != null) {
            ControlJoin joining = new ControlJoin(JoinToken.parse(ByteOrderMark.without(join)), given.host());
            ControlLayout layout = joining.layout(plan);
            setup = checked.apply(layout.settings().on(given.host()));
            joining.addSteps(plan, setup, layout, layout.history(bindir));
        } else if (restore != null) {
            ControlBackup backup = new ControlBackup(restore.toAbsolutePath());
            ControlBackup.Manifest manifest = backup.manifest();
            ControlBackup.requireOnlyHost(manifest, given.host());
            setup = checked.apply(manifest.layout().settings().on(given.host()));
            backup.addSteps(plan, setup, manifest, newHistory(setup.settings()), Optional.ofNullable(revocations));
        } else {
            setup = checked.apply(earlier.filter(_ -> !firstOrigin.equals(NEW_FLEET))
                    .orElse(given)
                    .on(given.host()));
            setup.addSteps(plan, kafkaLogin, newHistory(setup.settings()));
        }
        plan.print();
        if (dryRun) {
            session.result("dry run: nothing was changed");
            return;
        }
        if (earlier.isEmpty()) {
            SetupPlan.remember(ORIGIN, origin);
            ControlJoin.NONCE.write(RolePasswords.random());
        }
        SetupPlan.remember(ControlSettings.STORED, setup.settings());
        plan.run();
        setup.enableTimer();
        setup.printNextSteps();
    }

    private Optional<HistoryServer> newHistory(ControlSettings settings) {
        return settings.history() == null
                ? Optional.of(new HistoryServer(InstalledPostgres.find(bindir, Optional.empty())))
                : Optional.empty();
    }

    private static void requireSame(ControlSettings stored, ControlSettings settings, SetupPlan plan) {
        if (plan.isDone(ControlSetup.LAST_STEP) ? !stored.equals(settings) : !stored.hasSameComponents(settings)) {
            throw CommandFailed.badConfig("this host was set up with the options in " + ControlSettings.STORED.path()
                    + ": repeat them, and make changes in the files in " + HostFiles.ETC);
        }
    }

    private ControlSettings settings(Session session) {
        String host = session.host()
                .orElseThrow(() -> CommandFailed.badConfig(
                        "--host is required: specify the name at which other hosts reach this one"));
        CommandFailed.validated(() -> new Identity.Service(fleet, Identity.Kind.FAILOVER, host));
        ServiceAddresses.parse("failover", "--host", "https://" + host);
        if (kafka != null
                && !Stream.of(kafka.split(",", -1)).allMatch(broker -> broker.matches("[\\w.:\\[\\]-]+:\\d{1,5}"))) {
            throw CommandFailed.badConfig("--kafka must be a list such as kafka-1:9093,kafka-2:9093");
        }
        if (history != null
                && (!history.matches("jdbc:postgresql://[^@/\\s]+/\\S+") || history.contains("password="))) {
            throw CommandFailed.badConfig(
                    "--history must be a URL such as jdbc:postgresql://db/pgbaton?user=pgbaton, with the password in PGBATON_HISTORY_PASSWORD");
        }
        return new ControlSettings(fleet, host, kafka, history);
    }

    private Map<String, String> kafkaLogin() {
        if (kafkaConfig == null) {
            return Map.of();
        }
        if (kafka == null) {
            throw CommandFailed.badConfig("--kafka-config requires --kafka");
        }
        Map<String, String> login = new HashMap<>(HostFiles.readProperties(kafkaConfig));
        login.remove("bootstrap.servers");
        try {
            KafkaSecurity.of(login, "");
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig(kafkaConfig + ": " + e.getMessage());
        }
        return Map.copyOf(login);
    }

    private void checkHost(ControlSettings settings) {
        Stream.of(
                        "security",
                        "failover.properties",
                        "monitor.properties",
                        "notifier.properties",
                        "kafka.properties",
                        HistoryServer.DATA.toString(),
                        "/var/lib/pgbaton-kafka/meta.properties")
                .map(HostFiles.ETC::resolve)
                .filter(Files::exists)
                .findFirst()
                .ifPresent(path -> {
                    throw CommandFailed.badConfig(
                            path + " belongs to an existing installation, which this command does not change");
                });

        for (Identity.Kind service : Identity.Kind.values()) {
            LocalInstallation.requireFreePort(ControlHosts.port(service), "pgbaton-" + service.word());
        }
        LocalInstallation.requireOwnName(settings.host(), ControlHosts.port(Identity.Kind.FAILOVER));
        if (join != null && CertificateHosts.isLoopback(settings.host())) {
            throw CommandFailed.badConfig("--host " + settings.host() + " cannot be reached from other hosts");
        }
        if (settings.kafka() == null) {
            LocalInstallation.requireFreePort(ControlSettings.KAFKA_PORT, "Kafka");
            LocalInstallation.requireFreePort(ControlSettings.CONTROLLER_PORT, "Kafka");
        }
        if (settings.history() == null) {
            LocalInstallation.requireFreePort(ControlSettings.HISTORY_PORT, "the history database");
        }
    }
}
