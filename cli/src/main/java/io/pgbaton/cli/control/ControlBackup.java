package io.pgbaton.cli.control;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaMerge;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A tar file with `/etc/pgbaton`, the layout and a dump of the history database. Kafka's data is left out, because
/// an outdated decision log is unsafe, and the agents restore the current views.
record ControlBackup(Path file) {

    private static final CaDirectory AUTHORITY = ControlSettings.SECURITY.authority();
    private static final String LAYOUT = "pgbaton-backup.json";
    private static final String DUMP = "history.dump";
    private static final String ROLES = "history-roles.sql";
    private static final Duration TIMEOUT = Duration.ofHours(12);
    private static final int CONNECT_MILLIS = 2_000;

    /// What a restored host creates itself, and the files of the other agents on the host.
    private static final List<String> NOT_RESTORED = List.of(
            "setup",
            "security",
            "kafka.properties",
            "history.*",
            "cli.env",
            "agent.conf",
            "witness-*",
            "pgpass",
            "credentials");

    record Manifest(ControlLayout layout, ControlHosts hosts, Instant taken) {}

    void write(ControlSetup control) {
        Path work = Path.of(HostCommand.of("mktemp", "-d", file + ".XXXXXX").run());
        try {
            if (control.settings().history() == null) {
                HistoryServer server = HistoryServer.installed();
                save(server.client("pg_dumpall").with("--roles-only"), work.resolve(ROLES));
                save(server.client("pg_dump").with("-Fc", "pgbaton"), work.resolve(DUMP));
            }
            new JsonFile<>(work.resolve(LAYOUT), Manifest.class)
                    .write(new Manifest(ControlLayout.ofThisHost(control.settings()), control.hosts(), Instant.now()));
            CertificateAuthority.withRevocationLock(
                    AUTHORITY,
                    () -> HostCommand.of("cp", "-aH", HostFiles.ETC, work).run());
            HostCommand.of(
                            "sh",
                            "-ec",
                            "umask 077; cd \"$0\"; tar -czf .archive -- *; sync .archive; mv -T .archive \"$1\"",
                            work,
                            file)
                    .run(TIMEOUT);
        } finally {
            HostCommand.of("rm", "-rf", work).run();
        }
    }

    private static void save(HostCommand dump, Path target) {
        HostCommand.of("sh", "-c", "\"$@\" >\"$0\"", target)
                .with(dump.words().toArray())
                .run(TIMEOUT);
    }

    /// Reads the whole archive, so that a damaged one is refused before anything changes.
    Manifest manifest() {
        ProcessResult read = HostCommand.of("tar", "-xzOf", file, LAYOUT).attempt(TIMEOUT);
        if (read.succeeded()
                && JsonCodec.read(read.out().getBytes(StandardCharsets.UTF_8), Manifest.class)
                        instanceof JsonCodec.Known<Manifest>(Manifest manifest)) {
            return manifest;
        }
        throw CommandFailed.badConfig(file + " is not a complete file of `pgbaton control backup`: " + read.problem());
    }

    /// Two control planes could each promote a different node.
    static void requireOnlyHost(Manifest manifest, String host) {
        if (manifest.hosts().find(host).isEmpty()) {
            throw CommandFailed.badConfig("the agents know only the control hosts "
                    + String.join(", ", manifest.hosts().names())
                    + ": give this host one of these names, and specify it with --host");
        }
        for (String other : manifest.hosts().names()) {
            if (!other.equals(host) && isRunning(other)) {
                throw CommandFailed.badConfig("the control host " + other
                        + " is still running: power it off, or add this host with `pgbaton init --join`");
            }
        }
    }

    static boolean isRunning(String host) {
        return IntStream.of(ControlHosts.port(Identity.Kind.FAILOVER), ControlSettings.CONTROLLER_PORT)
                .anyMatch(port -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
                        return true;
                    } catch (IOException _) {
                        return false;
                    }
                });
    }

    void addSteps(
            SetupPlan plan,
            ControlSetup control,
            Manifest manifest,
            Optional<HistoryServer> history,
            Optional<Path> revocations) {
        if (revocations.isEmpty() && !plan.isDone("ca")) {
            control.session()
                    .progress("warning: without --revocations, credentials that were revoked after " + manifest.taken()
                            + " become valid again");
        }
        control.addUsers(plan);
        plan.add("ca", "restore the CA and the configuration of " + manifest.taken(), () -> {
            restoreFiles(control, manifest);
            revocations.ifPresent(new CaMerge(AUTHORITY, InstantSource.system())::addRevocations);
            control.issueCredentials();
        });
        control.addServers(plan, control.settings().kafka() == null, history);
        history.ifPresent(server -> plan.add("restore", "restore the history", () -> restoreHistory(server)));
        control.addServices(plan);
    }

    private void restoreFiles(ControlSetup control, Manifest manifest) {
        HostCommand extract = HostCommand.of("tar", "-xzpf", file, "-C", HostFiles.ETC, "--strip-components=1");
        extract.with(NOT_RESTORED.stream()
                        .map(name -> "--exclude=pgbaton/" + name)
                        .toArray())
                .with("pgbaton")
                .run(TIMEOUT);
        extract.with("pgbaton/security/authority").run(TIMEOUT);
        control.createAuthorityDirectory();
        String host = control.settings().host();
        manifest.hosts().promoting(host, Instant.now()).retaining(host::equals).storeIn(AUTHORITY.path());
        for (Identity.Kind service : Identity.Kind.values()) {
            Map<String, String> own = control.settings().ofThisHost(service);
            if (host.equals(manifest.layout().settings().host())) {
                own.remove("pgbaton.http.hosts");
            }
            HostFiles.update(ControlSettings.file(service), own);
        }
    }

    /// The services have not started, so the database can hold only an earlier attempt of this step.
    private void restoreHistory(HistoryServer server) {
        SetupPlan.retry(HistoryServer.USER, () -> server.sql("""
                DROP DATABASE IF EXISTS pgbaton;
                CREATE DATABASE pgbaton OWNER pgbaton;
                GRANT CREATE ON DATABASE pgbaton TO pgbaton_notifier;
                """));
        // psql continues after the roles that exist, and pg_restore fails if one is missing.
        load(ROLES, server.client("psql").with("-Xq", "-d", "postgres"));
        load(DUMP, server.client("pg_restore").with("--exit-on-error", "-d", "pgbaton"));
    }

    private void load(String member, HostCommand reader) {
        HostCommand.of("sh", "-c", "tar -xzOf \"$0\" " + member + " | \"$@\"", file)
                .with(reader.words().toArray())
                .run(TIMEOUT);
    }
}
