package io.pgbaton.cli.doctor;

import io.pgbaton.cli.client.ServiceTls;
import io.pgbaton.cli.control.ControlHealth;
import io.pgbaton.cli.daemon.AgentHealthProbe;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Version;
import io.pgbaton.cli.setup.HostIntegration;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the components that are configured on this host.
record HostChecks(Session session, LocalInstallation installation) {

    private static final long LOW_SPACE_BYTES = 5L << 30;
    private static final Pattern LISTENER = Pattern.compile("://([^,]+):(\\d{1,5})");

    List<Checkup> run() {
        List<Checkup> results = new ArrayList<>(List.of(Checkup.ok("version", Version.text())));
        if (!LocalInstallation.isRoot()) {
            results.add(new Checkup(
                    Checkup.Grade.SKIPPED,
                    "this host",
                    "its files and units were not checked",
                    "Run this command as root"));
            return results;
        }
        results.add(clock());
        try {
            session.agentConf().ifPresent(conf -> results.addAll(agent(conf)));
            HostIntegration.ofThisHost().ifPresent(host -> results.addAll(joined(host)));
        } catch (CommandFailed e) {
            results.add(Checkup.problem("pgbaton-agent", e.line(), "Correct the file"));
        }
        for (Identity.Kind service : Identity.Kind.values()) {
            Path file = HostFiles.ETC.resolve(service.word() + ".properties");
            String program = "pgbaton-" + service.word();
            if (Files.exists(file)) {
                results.add(configuration(program, program, file));
                results.add(unit(program));
                Optional.ofNullable(HostFiles.readProperties(file).get("pgbaton.security.credentials"))
                        .ifPresent(path -> results.add(credentials(program, path)));
            }
        }
        if (Files.exists(HostFiles.ETC.resolve("kafka.properties"))) {
            results.addAll(broker(HostFiles.readProperties(HostFiles.ETC.resolve("kafka.properties"))));
            needrestart("pgbaton-kafka", "the Kafka broker").ifPresent(results::add);
        }
        if (Files.exists(HostFiles.ETC.resolve("history.env"))) {
            results.add(unit(
                    Files.exists(HostFiles.ETC.resolve("history.conf")) ? "pgbaton-agent@history" : "pgbaton-history"));
        }
        if (ControlHealth.isControlHost()) {
            results.addAll(control());
        }
        return results;
    }

    private static List<Checkup> control() {
        List<Checkup> results = new ArrayList<>(List.of(unit("pgbaton-renew.timer")));
        if (HostCommand.of("systemctl", "is-failed", "pgbaton-renew").attempt().succeeded()) {
            results.add(Checkup.problem(
                    "pgbaton-renew", "its last run failed", "Run pgbaton control sync to see the cause"));
        }
        Stream.of("/var/lib/pgbaton-kafka", "/var/lib/pgbaton-history")
                .map(File::new)
                .filter(volume -> volume.getUsableSpace() < Math.min(LOW_SPACE_BYTES, volume.getTotalSpace() / 10))
                .forEach(volume -> results.add(
                        Checkup.problem(volume.getPath(), "little disk space is left", "Enlarge the volume")));
        return results;
    }

    private static List<Checkup> joined(HostIntegration host) {
        List<Checkup> results = new ArrayList<>();
        if (host.runsInOtherUnit()) {
            results.add(new Checkup(
                    Checkup.Grade.WARNING,
                    "PostgreSQL",
                    "runs in the operating system's unit, which a package upgrade stops",
                    "Run pgbaton cluster restart"));
        }
        try {
            if (host.roleCanReadKeys()) {
                results.add(Checkup.problem(
                        "role pgbaton",
                        "lets the other nodes read this host's private keys",
                        "Run pgbaton node repair on the primary"));
            }
        } catch (CommandFailed e) {
            results.add(new Checkup(
                    Checkup.Grade.SKIPPED, "role pgbaton", e.line(), "Let the user postgres log in locally"));
        }
        return results;
    }

    private static List<Checkup> broker(Map<String, String> settings) {
        List<Checkup> results = new ArrayList<>(List.of(unit("pgbaton-kafka")));
        Optional.ofNullable(settings.get("ssl.keystore.location"))
                .map(file -> Path.of(file).getParent())
                .ifPresent(path -> {
                    results.add(credentials("pgbaton-kafka", path.toString()));
                    Matcher listener = LISTENER.matcher(settings.getOrDefault("advertised.listeners", ""));
                    if (listener.find()) {
                        results.add(loadedCertificate(
                                new CredentialsDirectory(path),
                                new InetSocketAddress(listener.group(1), Integer.parseInt(listener.group(2)))));
                    }
                });
        return results;
    }

    /// A broker of version 0.2.0 reads its certificate only at startup, so the loaded one can expire.
    private static Checkup loadedCertificate(CredentialsDirectory directory, InetSocketAddress broker) {
        return Checkup.of("pgbaton-kafka", "Run systemctl restart pgbaton-kafka", () -> {
            try {
                if (!new ServiceTls(Optional.of(directory))
                        .presentedAt(broker)
                        .equals(Credentials.read(directory).tls().certificate())) {
                    throw CommandFailed.badConfig("has not loaded its renewed certificate");
                }
                return "presents its current certificate";
            } catch (IOException e) {
                throw CommandFailed.badConfig("the TLS connection failed: " + e.getMessage());
            }
        });
    }

    private static Checkup clock() {
        return HostCommand.of("timedatectl", "show", "--property=NTPSynchronized", "--value")
                        .attempt()
                        .out()
                        .startsWith("yes")
                ? Checkup.ok("clock", "synchronized")
                : new Checkup(
                        Checkup.Grade.WARNING,
                        "clock",
                        "not known to be synchronized",
                        "Run chrony or systemd-timesyncd");
    }

    private List<Checkup> agent(AgentConf conf) {
        String user = conf.setting("data_directory")
                .map(data -> HostCommand.of("stat", "-Lc", "%U", data).attempt())
                .filter(ProcessResult::succeeded)
                .map(owner -> owner.out().strip())
                .orElse("postgres");
        List<Checkup> results = new ArrayList<>(
                List.of(configuration("pgbaton-agent", user, conf.file().toAbsolutePath())));
        conf.setting("credentials").ifPresent(path -> results.add(credentials(user, path)));
        conf.setting("data_directory").map(Path::of).map(ReplacedFiles::check).ifPresent(results::add);
        needrestart("pgbaton-agent", "the agent and PostgreSQL").ifPresent(results::add);
        results.add(Checkup.of("pgbaton-agent", startAdvice("pgbaton-agent"), () -> {
            AgentHealthProbe probe = AgentHealthProbe.of(conf);
            if (!probe.isAlive()) {
                throw CommandFailed.badConfig("no response at " + probe.address());
            }
            return "responds at " + probe.address();
        }));
        return results;
    }

    private Optional<Checkup> needrestart(String unit, String affected) {
        Path exceptions = LocalInstallation.NEEDRESTART_EXCEPTION;
        if (!Files.exists(Path.of("/etc/needrestart/needrestart.conf"))
                || (Files.exists(exceptions) && HostFiles.read(exceptions).contains(unit))) {
            return Optional.empty();
        }
        return Optional.of(new Checkup(
                Checkup.Grade.WARNING,
                "needrestart",
                "can restart " + affected + " after a library update",
                "Copy " + installation.home().resolve("systemd/needrestart.conf") + " to " + exceptions));
    }

    private Checkup configuration(String program, String user, Path file) {
        Path variables = HostFiles.ETC.resolve(program.replace("pgbaton-", "") + ".env");
        return Checkup.of(program, "Correct " + file + ", or the file or connection that the message names", () -> {
            Map<String, String> environment = Files.exists(variables) ? HostFiles.readProperties(variables) : Map.of();
            return installation
                    .program(program)
                    .with("--check-config", "-f", file)
                    .as(user)
                    .withEnvironment(environment)
                    .run();
        });
    }

    private static Checkup unit(String name) {
        if (!LocalInstallation.hasSystemd()) {
            return new Checkup(Checkup.Grade.SKIPPED, name, "systemd is not running", "Check the process manually");
        }
        boolean runs = HostCommand.of("systemctl", "is-active", name).attempt().succeeded();
        return runs && HostCommand.of("systemctl", "is-enabled", name).attempt().succeeded()
                ? Checkup.ok(name, "running")
                : Checkup.problem(name, runs ? "not enabled at boot" : "not running", startAdvice(name));
    }

    private static String startAdvice(String unit) {
        return "Run systemctl enable --now " + unit + ", and read journalctl -u " + unit;
    }

    private static Checkup credentials(String user, String path) {
        CredentialsDirectory directory = new CredentialsDirectory(Path.of(path));
        if (Files.exists(directory.key())
                && !HostCommand.of("test", "-r", directory.key(), "-a", "-w", path)
                        .as(user)
                        .attempt()
                        .succeeded()) {
            return Checkup.problem(
                    path,
                    user + " cannot read or renew these credentials",
                    "Run chown -R " + user + ": " + path + " and chmod -R u+rwX " + path);
        }
        return Checkup.of(path, "See docs/troubleshooting/expired-certificates.md", () -> {
            Credentials credentials = Credentials.read(directory);
            RenewalSchedule.warning(credentials, Instant.now()).ifPresent(warning -> {
                throw CommandFailed.badConfig(warning);
            });
            return "the certificate is valid until "
                    + credentials.tls().certificate().getNotAfter().toInstant();
        });
    }
}
