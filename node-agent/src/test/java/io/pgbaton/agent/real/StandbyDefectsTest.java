package io.pgbaton.agent.real;

import static io.pgbaton.contracts.report.Defect.Impact.CLIENTS;
import static io.pgbaton.contracts.report.Defect.Impact.DUTIES;
import static io.pgbaton.contracts.report.Defect.Impact.RESTART;
import static io.pgbaton.contracts.report.Defect.Impact.WARNING;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Causes the defects of the failover readiness page that need no control plane. Every test repairs its damage.
@RealCluster
@Tag("agent")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StandbyDefectsTest {

    private static final String SETTINGS = "postgresql.conf";

    private final TestCluster cluster;
    private final TestNode primary;
    private final TestNode standby;
    private final Inspection inspection;

    /// Links to PostgreSQL's programs, which are the standby's `pg_bindir`.
    private final Path programs;

    StandbyDefectsTest(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        primary = cluster.node(1);
        primary.server.initdb(
                "max_connections = 100",
                "wal_level = logical",
                "archive_mode = on",
                "archive_command = 'true'",
                "shared_preload_libraries = 'plpgsql'",
                "ssl = on");
        shell(
                primary,
                "openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=n -keyout server.key -out server.crt");
        cluster.firstPrimary(primary);

        standby = cluster.node(2);
        programs = standby.createDirectory("programs");
        try (Stream<Path> installed = Files.list(standby.server.binaries().directory())) {
            for (Path program : installed.toList()) {
                Files.createSymbolicLink(programs.resolve(program.getFileName()), program);
            }
        }
        standby.reconfigure("pg_bindir", programs.toString());
        cluster.join(standby);
        inspection = new Inspection(cluster, standby);

        // The port and the socket directory move from the command line to the file, as in production.
        Files.writeString(
                file(standby, SETTINGS),
                "port = " + standby.server.port() + "\nunix_socket_directories = '" + programs.getParent() + "'\n",
                StandardOpenOption.APPEND);
        standby.reconfigure("pg_ctl_options", "");
        cluster.restartAgent(standby);
        restartStandby();
    }

    @BeforeEach
    void standbyIsFit() {
        inspection.awaitFit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        port = 1                                             | address                   | RESTART | its current address
        logging_collector = on; log_directory = '/absent/pg' | log_directory             | RESTART | cannot write to /absent
        session_preload_libraries = 'absent'                 | session_preload_libraries | CLIENTS | lacks the library absent
        ssl = off                                            | ssl                       | CLIENTS | the primary has 'on'
        session_replication_role = replica                   | session_replication_role  | CLIENTS | the primary has 'origin'
        archive_command = ''                                 | archive_command           | DUTIES  | without an archive_command
        synchronous_commit = off                             | synchronous_commit        | DUTIES  | the primary has 'on'
        """)
    void harmfulSetting(String lines, String check, Defect.Impact impact, String cause) throws Exception {
        try (var _ = append(standby, SETTINGS, lines.replace("; ", "\n"))) {
            inspection.awaitDefect(check, impact, cause);
        }
    }

    @Test
    void settingsThatDifferSinceRestart() throws Exception {
        try (var _ =
                append(standby, SETTINGS, "wal_level = replica\narchive_mode = off\nshared_preload_libraries = ''")) {
            restartStandby();

            inspection.awaitDefect("wal_level", DUTIES, "the primary has 'logical'");
            inspection.awaitDefect("archive_mode", DUTIES, "the primary has 'on'");
            inspection.awaitDefect("preloaded_library", DUTIES, "has not loaded plpgsql");
        } finally {
            restartStandby();
        }
    }

    @ParameterizedTest
    @CsvSource({"pg_ctl, RESTART", "postgres, RESTART", "pg_rewind, WARNING"})
    void missingProgram(String name, Defect.Impact impact) throws IOException {
        Path moved = Files.move(programs.resolve(name), programs.resolve("moved"));
        try {
            inspection.awaitDefect("program", impact, "cannot run " + programs.resolve(name));
        } finally {
            Files.move(moved, programs.resolve(name));
        }
    }

    @Test
    void rulesThatAreNotLoadedAndThenRejectAgent() throws Exception {
        try (var _ = edit(standby, "pg_hba.conf", rules -> "host all postgres all reject\n" + rules)) {
            inspection.awaitDefect("hba_not_loaded", DUTIES, "has untested changes");

            Signal.HUP.sendTo(standby.postmasterPid());

            inspection.awaitDefect("agent_login", RESTART, "rejects new sessions of its agent");
        } finally {
            Signal.HUP.sendTo(standby.postmasterPid());
        }
    }

    @Test
    void expiredServerCertificate() throws Exception {
        try (var _ = append(standby, SETTINGS, "ssl_cert_file = 'old.crt'\nssl_key_file = 'old.key'")) {
            createExpiredCertificate();

            inspection.awaitDefect("server_certificate", CLIENTS, "old.crt that expired at");
        }
    }

    @Test
    void expiredServerCertificateInOneFileWithItsKey() throws Exception {
        try (var _ = append(standby, SETTINGS, "ssl_cert_file = 'old.pem'\nssl_key_file = 'old.pem'")) {
            createExpiredCertificate();
            shell(standby, "umask 077; cat old.key old.crt > old.pem");

            inspection.awaitDefect("server_certificate", CLIENTS, "old.pem that expired at");
        }
    }

    @Test
    void missingOutputPlugin() throws Exception {
        Path libraries = primary.createDirectory("lib");
        String libdir = primary.server.query("SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'");
        Files.copy(Path.of(libdir, "pgoutput.so"), libraries.resolve("feed.so"));
        primary.server.execute("SET dynamic_library_path = '" + libraries
                + "'; SELECT pg_create_logical_replication_slot('feed', 'feed')");
        try {
            inspection.awaitDefect("output_plugin", DUTIES, "lacks the output plugin feed");
        } finally {
            primary.server.execute("SELECT pg_drop_replication_slot('feed')");
        }
    }

    static boolean hasArchiveLibraries() {
        return PostgresBinaries.find().majorVersion() >= 15;
    }

    @Test
    @EnabledIf("hasArchiveLibraries")
    void missingArchiveLibrary() throws Exception {
        try (var _ = append(standby, SETTINGS, "archive_command = ''\narchive_library = 'absent'")) {
            inspection.awaitDefect("archive_library", DUTIES, "lacks the library absent");
        }
    }

    /// A packaged `postgres` finds its libraries wherever it is copied to.
    static boolean isPackaged() {
        return PostgresBinaries.find().directory().startsWith("/usr");
    }

    @Test
    @EnabledIf("isPackaged")
    void unknownLibraryDirectory() throws IOException {
        Path installed = standby.server.binaries().directory();
        List<String> names = List.of("pg_ctl", "postgres");
        for (String name : names) {
            Files.copy(installed.resolve(name), programs.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        try {
            restartStandby();

            inspection.awaitDefect("unknown", WARNING, "could not check its libraries");
        } finally {
            for (String name : names) {
                Files.delete(programs.resolve(name));
                Files.createSymbolicLink(programs.resolve(name), installed.resolve(name));
            }
            restartStandby();
        }
    }

    @Test
    void unreadableArchiveQueue() {
        shell(primary, "chmod u-r pg_wal/archive_status");
        try {
            new Inspection(cluster, primary).awaitDefect("unknown", WARNING, "could not check its archiver");
        } finally {
            shell(primary, "chmod u+r pg_wal/archive_status");
        }
    }

    private void createExpiredCertificate() {
        Path directory = standby.createDirectory(UniqueName.startingWith("ca"));
        CredentialsDirectory expired = FleetCertificates.in(directory, "prod").node("orders", 2, Duration.ofHours(-1));
        standby.server.user().own(directory);
        shell(standby, "cp " + expired.certificate() + " old.crt; cp " + expired.key() + " old.key");
    }

    private void restartStandby() {
        long before = standby.postmasterPid();
        cluster.serve(standby, ServiceAction.RESTART);
        cluster.await(
                2,
                _ -> standby.server
                        .processes()
                        .postmaster()
                        .filter(pid -> pid != before)
                        .isPresent());
        standby.awaitValue("SELECT status FROM pg_stat_wal_receiver", "streaming");
    }

    private static Path file(TestNode node, String name) {
        return node.server.dataDirectory().resolve(name);
    }

    private static AutoCloseable append(TestNode node, String name, String lines) throws IOException {
        return edit(node, name, text -> text + lines + "\n");
    }

    /// Edits a file without a reload. Closing the result restores the file.
    private static AutoCloseable edit(TestNode node, String name, UnaryOperator<String> change) throws IOException {
        String before = Files.readString(file(node, name));
        Files.writeString(file(node, name), change.apply(before));
        return () -> Files.writeString(file(node, name), before);
    }

    private static void shell(TestNode node, String script) {
        ExternalCommand.run(
                Duration.ofMinutes(1),
                node.server.user().command(List.of("sh", "-ec", "cd " + node.server.dataDirectory() + "; " + script)));
    }
}
