package io.pgbaton.agent.fitness;

import io.pgbaton.agent.access.AccessFiles;
import io.pgbaton.agent.access.AuthenticationTrial;
import io.pgbaton.agent.access.HbaRule;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ParameterTrial;
import io.pgbaton.agent.postgres.ConfigurationFiles;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks what the server needs to start again. PostgreSQL's programs run only after a file has changed.
final class StartChecks {

    private static final List<String> TLS_FILES =
            List.of("ssl_cert_file", "ssl_key_file", "ssl_ca_file", "ssl_crl_file", "ssl_dh_params_file");
    private static final List<String> TLS_SETTINGS = List.of(
            "ssl",
            "ssl_ciphers",
            "ssl_tls13_ciphers",
            "ssl_ecdh_curve",
            "ssl_groups",
            "ssl_min_protocol_version",
            "ssl_max_protocol_version");

    private final ServerContext server;
    private String validFiles = "";
    private @Nullable List<HbaRule> loadedRules;

    StartChecks(ServerContext server) {
        this.server = server;
    }

    List<Defect> ofHost(ServerSettings settings, InstalledFiles installed) throws IOException {
        List<Defect> defects = new ArrayList<>();
        PostgresPrograms programs = LocalPostgres.programs(server.config());
        for (String name : List.of("postgres", "pg_ctl", "pg_controldata", "pg_rewind", "pg_basebackup")) {
            String program = programs.resolve(List.of(name)).getFirst();
            if (!installed.hasProgram(program)) {
                defects.add(Defect.of(
                        "program",
                        name.matches("postgres|pg_ctl") ? Impact.RESTART : Impact.WARNING,
                        "cannot run " + program,
                        "reinstall PostgreSQL, or correct pg_bindir"));
            }
        }
        if (installed.libraries().isEmpty()) {
            defects.add(FailedCheck.of("libraries", "found no library directory next to the directory of postgres"));
        }
        for (String name : List.of("shared_preload_libraries", "session_preload_libraries")) {
            ServerSettings.elements(settings.next(name)).stream()
                    .filter(library -> !installed.hasLibrary(library))
                    .forEach(library -> defects.add(Defect.of(
                            name,
                            name.startsWith("shared") ? Impact.RESTART : Impact.CLIENTS,
                            "lacks the library " + library + " of " + name,
                            "install its package, or remove it from the setting")));
        }
        if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(settings.data()))
                .matches("rwx.-.---")) {
            defects.add(cannotStart(
                    "data_directory",
                    "its data directory has unsafe permissions",
                    "run chmod 0700 " + settings.data()));
        }
        directories(settings).forEach((directory, name) -> {
            if (!Files.isWritable(directory)) {
                defects.add(cannotStart(
                        name,
                        "it cannot write to " + directory,
                        "create the directory for PostgreSQL's user, or correct " + name));
            }
        });
        if (!settings.next("port").equals(settings.reloaded("port"))
                || (isLocalOnly(settings.next("listen_addresses"))
                        && !isLocalOnly(settings.reloaded("listen_addresses"))
                        && !CertificateHosts.isLoopback(
                                server.config().node().conninfo().host()))) {
            defects.add(Defect.of(
                    "address",
                    Impact.RESTART,
                    "would not listen at its current address after a restart",
                    "correct port and listen_addresses, or stop and start the node to move it"));
        }
        return defects;
    }

    private static boolean isLocalOnly(String addresses) {
        return ServerSettings.elements(addresses).stream().allMatch(CertificateHosts::isLoopback);
    }

    /// PostgreSQL creates the log directory, but not its parent.
    private static Map<Path, String> directories(ServerSettings settings) {
        Map<Path, String> directories = new TreeMap<>();
        ServerSettings.elements(settings.next("unix_socket_directories")).stream()
                .filter(name -> !name.startsWith("@"))
                .forEach(name -> directories.put(settings.data().resolve(name), "unix_socket_directories"));
        if (settings.next("logging_collector").equals("on")) {
            Path logs = settings.path("log_directory");
            directories.put(Files.exists(logs) ? logs : logs.resolveSibling(""), "log_directory");
        }
        return directories;
    }

    List<Defect> ofFiles(ServerSettings settings, AccessFiles access) throws IOException {
        String files = ConfigurationFiles.fingerprint(Stream.of(
                        settings.files(),
                        access.files(),
                        tlsFiles(settings).map(settings::path).toList())
                .flatMap(List::stream));
        List<Defect> defects = new ArrayList<>();
        if (!files.equals(validFiles)) {
            new ParameterTrial(server, "current-parameters")
                    .problemOfFiles()
                    .ifPresent(
                            why -> defects.add(cannotStart("configuration", why, "correct its configuration files")));
            new AuthenticationTrial(server, settings)
                    .ofFiles(authentication(settings))
                    .ifPresent(why ->
                            defects.add(cannotStart("authentication_files", why, "correct that file or setting")));
            validFiles = defects.isEmpty() ? files : "";
        }
        Optional<Path> changed = access.changedSince(settings.loaded());
        if (changed.isEmpty()) {
            loadedRules = access.hba();
        } else if (!access.hba().equals(loadedRules)) {
            defects.add(Defect.of(
                    "hba_not_loaded",
                    Impact.DUTIES,
                    "has untested changes in " + changed.get() + ", which a promotion would load",
                    "check them and run `pgbaton node service --action=reload`"));
        }
        return defects;
    }

    /// The configured passphrase command is never run, because it may wait for input.
    private static Map<String, String> authentication(ServerSettings settings) {
        Map<String, String> values = new HashMap<>();
        Stream.concat(Stream.of("hba_file", "ident_file"), tlsFiles(settings))
                .forEach(name -> values.put(name, settings.path(name).toString()));
        if (settings.next("ssl").equals("on")
                && (settings.next("ssl_passphrase_command").isEmpty()
                        || !ConfigurationFiles.text(settings.path("ssl_key_file"))
                                .contains("ENCRYPTED"))) {
            TLS_SETTINGS.stream()
                    .filter(name -> !settings.next(name).isEmpty())
                    .forEach(name -> values.put(name, settings.next(name)));
            // Without a command, OpenSSL would prompt on the agent's terminal.
            values.put("ssl_passphrase_command", "true");
        }
        return values;
    }

    private static Stream<String> tlsFiles(ServerSettings settings) {
        return TLS_FILES.stream().filter(name -> !settings.next(name).isEmpty());
    }

    private static Defect cannotStart(String check, String why, String fix) {
        return Defect.of(check, Impact.RESTART, "would not start correctly: " + why, fix);
    }
}
