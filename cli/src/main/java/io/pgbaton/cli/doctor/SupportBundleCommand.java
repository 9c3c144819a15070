package io.pgbaton.cli.doctor;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.PrivateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton support-bundle`: collects logs and state in a ZIP file.
@Command(
        name = "support-bundle",
        description = {
            "Collects this host's settings and recent logs, the checks of `pgbaton doctor` and the state of the clusters in a ZIP file. Run it as root.",
            "Passwords and tokens are masked. Keys, subscriptions and PostgreSQL's logs are left out. Host names and addresses are included."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton support-bundle",
            "  pgbaton support-bundle --cluster orders --output orders.zip"
        })
public final class SupportBundleCommand implements Verb {

    private static final int LOG_LINES = 5_000;
    private static final int EVENTS = 500;

    private final BundleRedactor redactor = new BundleRedactor();
    private final Map<String, String> entries = new TreeMap<>();

    @Option(names = "--output", paramLabel = "FILE", description = "File to create (default: pgbaton-support.zip)")
    private Path output = Path.of("pgbaton-support.zip");

    @Override
    public ExitCode call(Session session) {
        if (Files.exists(output)) {
            throw CommandFailed.badConfig(output + " already exists: choose another name with --output");
        }
        collectHost(session);
        collect(
                session,
                "doctor.txt",
                () -> DoctorCommand.examine(session).stream().map(Checkup::line).collect(Collectors.joining("\n")));
        collect(
                session,
                "clusters.json",
                () -> JsonText.of(session.cluster()
                        .map(session.monitor()::only)
                        .orElseGet(session.monitor()::fleet)
                        .all()));
        collect(
                session,
                "events.json",
                () -> JsonText.of(session.monitor()
                        .events(new MonitorClient.EventFilter(
                                session.cluster(), Optional.empty(), Optional.empty(), EVENTS))
                        .all()));
        write();
        session.result("done: wrote " + output);
        return ExitCode.SUCCESS;
    }

    private void collectHost(Session session) {
        collect(
                session,
                "host.txt",
                () -> HostCommand.of("sh", "-c", "uname -a; cat /etc/os-release /proc/loadavg /proc/meminfo; df -hl")
                        .attempt()
                        .out());
        collect(
                session,
                "agent.conf.txt",
                () -> session.agentConf()
                        .map(conf -> collectAgent(session, conf))
                        .orElse(""));
        for (String component : List.of("agent", "failover", "monitor", "notifier", "kafka")) {
            Path variables = HostFiles.ETC.resolve(component + ".env");
            Path settings = HostFiles.ETC.resolve(component + ".properties");
            if (Files.isReadable(variables)) {
                HostFiles.readProperties(variables).values().forEach(redactor::learn);
            }
            if (Files.exists(settings)) {
                collect(
                        session,
                        component + ".properties.txt",
                        () -> redactor.settings(HostFiles.readProperties(settings)));
            }
            if (LocalInstallation.hasSystemd()) {
                collect(
                        session,
                        component + "-journal.txt",
                        () -> HostCommand.of(
                                        "journalctl",
                                        "-q",
                                        "-o",
                                        "short-iso-precise",
                                        "-n",
                                        LOG_LINES,
                                        "-u",
                                        "pgbaton-" + component,
                                        "-u",
                                        "pgbaton-" + component + "@*")
                                .run());
            }
        }
    }

    private String collectAgent(Session session, AgentConf conf) {
        conf.setting("passfile")
                .map(Path::of)
                .filter(Files::isReadable)
                .ifPresent(file -> HostFiles.read(file)
                        .lines()
                        .forEach(line ->
                                redactor.learn(List.of(line.split(":", 5)).getLast())));
        conf.setting("log_file")
                .ifPresent(file -> collect(
                        session,
                        "agent.log",
                        () -> HostCommand.of("tail", "-n", LOG_LINES, file).run()));
        return redactor.settings(conf.settings());
    }

    private void collect(Session session, String name, Supplier<String> content) {
        try {
            String text = content.get();
            if (!text.isEmpty()) {
                entries.put(name, text);
            }
        } catch (CommandFailed e) {
            entries.put(name + ".error", e.line());
            session.progress("warning: " + name + " is missing: " + e.line());
        }
    }

    private void write() {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try {
            try (ZipOutputStream zip = new ZipOutputStream(archive)) {
                for (Map.Entry<String, String> entry : entries.entrySet()) {
                    zip.putNextEntry(new ZipEntry(entry.getKey()));
                    zip.write(redactor.redact(entry.getValue()).getBytes(StandardCharsets.UTF_8));
                }
            }
            PrivateFile.write(output.toAbsolutePath(), archive.toByteArray());
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot write " + output + ": " + e);
        }
    }
}
