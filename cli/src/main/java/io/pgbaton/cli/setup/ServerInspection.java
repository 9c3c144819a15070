package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings and the state of a running server, and the changes that it needs to become a primary.
///
/// @param unused whether it contains nothing but what `initdb` creates
record ServerInspection(Map<String, String> settings, boolean unused, boolean standby, boolean hasRole) {

    private static final int MIN_WAL_SENDERS = 10;

    /// Objects that `initdb` creates have OIDs below 16384.
    private static final String QUERY = """
            SELECT json_build_object(
                'settings', (SELECT json_object_agg(name, setting) FROM pg_settings WHERE setting IS NOT NULL),
                'standby', pg_is_in_recovery(),
                'hasRole', to_regrole('pgbaton') IS NOT NULL,
                'unused', NOT EXISTS (SELECT FROM pg_database WHERE oid >= 16384 UNION ALL
                                      SELECT FROM pg_roles WHERE oid >= 16384 AND rolname <> 'pgbaton' UNION ALL
                                      SELECT FROM pg_depend WHERE objid >= 16384
                        AND objid NOT IN (SELECT oid FROM pg_proc WHERE pronamespace = to_regnamespace('pgbaton_agent')) UNION ALL
                                      SELECT FROM pg_largeobject_metadata UNION ALL
                                      SELECT FROM pg_stat_replication));
            """;

    static ServerInspection of(ServerLayout server) {
        if (!server.runs()) {
            throw CommandFailed.badConfig(
                    server.data()
                            + " is not empty, and no server of the user postgres is running in it: start the server so that it can be checked, or move the directory away");
        }
        if (JsonCodec.read(server.sql(QUERY).getBytes(StandardCharsets.UTF_8), ServerInspection.class)
                instanceof JsonCodec.Known<ServerInspection>(ServerInspection found)) {
            return found;
        }
        throw CommandFailed.badConfig("psql returned an unreadable description of the server in " + server.data());
    }

    String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /// Returns the assignments that take effect only after a restart.
    List<String> restartChanges() {
        List<String> changes = new ArrayList<>();
        if (Stream.of(setting("listen_addresses").split(",", -1))
                .map(String::strip)
                .allMatch(address -> address.isEmpty() || CertificateHosts.isLoopback(address))) {
            changes.add("listen_addresses = '*'");
        }
        if (setting("data_checksums").equals("off") && setting("wal_log_hints").equals("off")) {
            changes.add("wal_log_hints = on");
        }
        if (setting("wal_level").equals("minimal")) {
            changes.add("wal_level = replica");
        }
        if (setting("max_wal_senders").matches("[0-3]")) {
            changes.add("max_wal_senders = " + MIN_WAL_SENDERS);
        }
        return changes;
    }

    List<String> reloadChanges() {
        List<String> changes = new ArrayList<>();
        if (setting("wal_keep_size").equals("0")) {
            changes.add("wal_keep_size = '1GB'");
        }
        if (setting("full_page_writes").equals("off")) {
            changes.add("full_page_writes = on");
        }
        // Only Debian's own start script creates this directory after a reboot.
        if (setting("stats_temp_directory").contains("/run/postgresql/")) {
            changes.add("stats_temp_directory = 'pg_stat_tmp'");
        }
        return changes;
    }

    /// Whether clients may depend on the server's certificate, or on its verification of theirs.
    boolean hasOwnTls() {
        String certificate = setting("ssl_cert_file");
        return (setting("ssl").equals("on")
                        && !certificate.contains("snakeoil")
                        && !Path.of(certificate).startsWith(HostFiles.ETC))
                || (!setting("ssl_ca_file").isEmpty()
                        && !Path.of(setting("ssl_ca_file")).startsWith(HostFiles.ETC));
    }

    /// Returns why the server cannot be set up automatically in its role.
    Optional<String> obstacle(ServerLayout server) {
        if (setting("shared_preload_libraries").contains("repmgr")
                || Files.exists(server.data().resolve("patroni.dynamic.json"))) {
            return Optional.of("is managed by repmgr or Patroni");
        }
        if (standby && !setting("recovery_min_apply_delay").equals("0")) {
            return Optional.of("is a delayed standby");
        }
        if (hasRole
                && !standby
                && !HostFiles.read(Path.of(setting("hba_file"))).contains(ServerPreparation.HBA_MARKER)) {
            return Optional.of("already has a role named pgbaton");
        }
        if (setting("allow_alter_system").equals("off")) {
            return Optional.of("does not allow ALTER SYSTEM");
        }
        return Path.of(setting("config_file")).equals(server.configFile())
                ? Optional.empty()
                : Optional.of("reads its configuration from " + setting("config_file"));
    }
}
