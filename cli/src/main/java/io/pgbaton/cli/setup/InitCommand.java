package io.pgbaton.cli.setup;

import io.pgbaton.cli.client.ServiceAddresses;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
            "  pgbaton init --host 10.0.0.5 --kafka k1:9093,k2:9093 --kafka-config client.properties"
        })
public final class InitCommand implements Verb {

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

    @Option(names = "--dry-run", description = "Show the plan, without changing anything")
    private boolean dryRun;

    @Override
    public boolean usesHost() {
        return true;
    }

    @Override
    public ExitCode call(Session session) {
        ControlSettings settings = settings(session);
        Map<String, String> kafkaLogin = kafkaLogin();
        LocalInstallation.requireRootAndSystemd();
        SetupPlan.exclusively(() -> setUp(session, settings, kafkaLogin));
        return ExitCode.SUCCESS;
    }

    private void setUp(Session session, ControlSettings settings, Map<String, String> kafkaLogin) {
        LocalInstallation installation = LocalInstallation.of(session.environment());
        if (!Files.isDirectory(installation.home().resolve("lib/failover"))) {
            throw CommandFailed.badConfig("the services are not installed: install the package pgbaton-server");
        }
        JsonFile<ControlSettings> stored =
                new JsonFile<>(SetupPlan.DIRECTORY.resolve("init.json"), ControlSettings.class);
        SetupPlan plan = new SetupPlan(session, "init");
        stored.read()
                .ifPresentOrElse(
                        earlier -> {
                            if (plan.isDone(ControlSetup.LAST_STEP)
                                    ? !earlier.equals(settings)
                                    : !earlier.hasSameComponents(settings)) {
                                throw CommandFailed.badConfig(
                                        "this host was set up with the options in " + stored.path()
                                                + ": repeat them, and make changes in the files in " + HostFiles.ETC);
                            }
                        },
                        () -> checkHost(settings));

        ControlSetup setup = new ControlSetup(session, installation, settings);
        setup.addSteps(
                plan,
                kafkaLogin,
                history == null
                        ? Optional.of(new HistoryServer(InstalledPostgres.find(bindir, Optional.empty())))
                        : Optional.empty());
        plan.print();
        if (dryRun) {
            session.result("dry run: nothing was changed");
        } else {
            SetupPlan.remember(stored, settings);
            plan.run();
            setup.printNextSteps();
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
        return login;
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
        LocalInstallation.requireResolvable(settings.host());
        for (Identity.Kind service : Identity.Kind.values()) {
            LocalInstallation.requireFreePort(ControlSettings.port(service), "pgbaton-" + service.word());
        }
        if (kafka == null) {
            LocalInstallation.requireFreePort(ControlSettings.KAFKA_PORT, "Kafka");
            LocalInstallation.requireFreePort(ControlSettings.CONTROLLER_PORT, "Kafka");
        }
        if (history == null) {
            LocalInstallation.requireFreePort(ControlSettings.HISTORY_PORT, "the history database");
        }
    }
}
