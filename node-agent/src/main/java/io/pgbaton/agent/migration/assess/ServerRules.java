package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.MUST;
import static io.pgbaton.contracts.adopt.Finding.Level.SHOULD;
import static io.pgbaton.contracts.adopt.Finding.fine;

import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.id.PostgresVersion;
import java.util.List;
import java.util.stream.Stream;

/// Checks the server's settings. Every node is evaluated as a potential primary.
final class ServerRules {

    private static final int SPARE_SENDERS = 2;

    private final AdoptionFacts facts;
    private final AdoptionFacts.Server server;

    ServerRules(AdoptionFacts facts) {
        this.facts = facts;
        this.server = facts.server();
    }

    List<Finding> all() {
        return Stream.of(
                        version(),
                        dataDirectory(),
                        walLevel(),
                        hotStandby(),
                        rewinding(),
                        fullPageWrites(),
                        senders(),
                        slots(),
                        retention(),
                        alterSystem(),
                        synchronous(),
                        delay(),
                        library(),
                        crashes(),
                        launch())
                .flatMap(List::stream)
                .toList();
    }

    private List<Finding> version() {
        return server.majorVersion().isSupported()
                ? List.of()
                : List.of(new Finding(
                        MUST,
                        "server_version_num",
                        Integer.toString(server.version()),
                        "pgbaton requires PostgreSQL " + PostgresVersion.OLDEST.major()
                                + " or later: older versions cannot change their upstream without a restart",
                        "upgrade PostgreSQL",
                        true));
    }

    private List<Finding> dataDirectory() {
        String configured = facts.conf().get("data_directory").orElse("");
        String actual = server.setting("data_directory");
        // Hidden from a role without pg_monitor, which is reported separately.
        return actual.isEmpty() || trimmed(actual).equals(trimmed(configured))
                ? List.of()
                : List.of(new Finding(
                        MUST,
                        "data_directory",
                        configured,
                        "the server that conninfo connects to uses " + actual,
                        "set data_directory='" + actual + "' in repmgr.conf",
                        false));
    }

    private static String trimmed(String directory) {
        return directory.length() > 1 && directory.endsWith("/")
                ? directory.substring(0, directory.length() - 1)
                : directory;
    }

    private List<Finding> walLevel() {
        return require(
                "wal_level",
                !server.setting("wal_level").equals("minimal"),
                "replica",
                "required for streaming replication");
    }

    private List<Finding> hotStandby() {
        return require("hot_standby", !server.isOff("hot_standby"), "on", "the agent must be able to query a standby");
    }

    private List<Finding> require(String name, boolean satisfied, String wanted, String reason) {
        String value = server.setting(name);
        return List.of(
                satisfied
                        ? fine(name, value, reason)
                        : set(MUST, name, wanted, reason).afterRestart());
    }

    private Finding set(Finding.Level level, String name, String wanted, String reason) {
        return new Finding(
                level, name, server.setting(name), reason, "ALTER SYSTEM SET " + name + " = '" + wanted + "';", false);
    }

    private List<Finding> rewinding() {
        if (!server.isOff("data_checksums")) {
            return List.of(fine("data_checksums", "on", "pg_rewind can rejoin an old primary"));
        }
        return List.of(
                server.isOff("wal_log_hints")
                        ? set(
                                        SHOULD,
                                        "wal_log_hints",
                                        "on",
                                        "without it or data checksums, pg_rewind cannot rejoin an old primary,"
                                                + " which must then be cloned again")
                                .afterRestart()
                        : fine("wal_log_hints", "on", "pg_rewind can rejoin an old primary"));
    }

    private List<Finding> fullPageWrites() {
        return server.isOff("full_page_writes")
                ? List.of(set(SHOULD, "full_page_writes", "on", "required by pg_rewind"))
                : List.of();
    }

    private List<Finding> senders() {
        String name = "max_wal_senders";
        long current = server.number(name);
        long others = facts.servers() - 1;
        long wanted = facts.servers() + SPARE_SENDERS;
        String reason = "the primary needs a WAL sender for each standby (" + others
                + "), and a clone temporarily uses two more";
        if (current >= wanted) {
            boolean full = server.streaming().senders() >= current;
            return List.of(
                    full
                            ? new Finding(
                                    SHOULD,
                                    name,
                                    "all " + current + " are in use",
                                    reason,
                                    "stop one of the replication connections",
                                    false)
                            : fine(name, Long.toString(current), reason));
        }
        return List.of(set(current < others ? MUST : SHOULD, name, Long.toString(wanted), reason)
                .afterRestart());
    }

    private List<Finding> slots() {
        String name = "max_replication_slots";
        long needed = facts.servers() - 1;
        String reason = "use_replication_slots is on, so the primary needs a slot for each standby (" + needed + ")";
        if (!facts.usesSlots()) {
            return List.of();
        }
        return List.of(
                server.number(name) < needed
                        ? set(MUST, name, Long.toString(Math.max(10, facts.servers())), reason)
                                .afterRestart()
                        : fine(name, server.setting(name), reason));
    }

    private List<Finding> retention() {
        boolean retained = facts.usesSlots()
                || server.number("wal_keep_size") > 0
                || server.setting("archive_mode").matches("on|always");
        return retained
                ? List.of()
                : List.of(set(
                        SHOULD,
                        "wal_keep_size",
                        "1GB",
                        "without slots or an archive, a standby that was offline may find its WAL removed"
                                + " and must be cloned again"));
    }

    private List<Finding> alterSystem() {
        return server.isOff("allow_alter_system")
                ? List.of(fine("allow_alter_system", "off", "the agent edits postgresql.auto.conf instead"))
                : List.of();
    }

    private List<Finding> synchronous() {
        String names = server.setting("synchronous_standby_names");
        return names.isEmpty()
                ? List.of()
                : List.of(new Finding(
                        SHOULD,
                        "synchronous_standby_names",
                        names,
                        "pgbaton does not manage this setting, and elects by WAL position only, unless synchronous mode is enabled",
                        "set pgbaton.failover.synchronous-mode=on in failover.properties",
                        false));
    }

    private List<Finding> delay() {
        long delay = server.number("recovery_min_apply_delay");
        if (!server.standby() || delay <= 0) {
            return List.of();
        }
        String value = delay + " ms";
        return List.of(
                facts.conf().get("priority").filter("0"::equals).isPresent()
                        ? fine("recovery_min_apply_delay", value, "preserved; priority 0 prevents its promotion")
                        : new Finding(
                                SHOULD,
                                "recovery_min_apply_delay",
                                value,
                                "if this node is promoted, the agent removes the delay and all delayed WAL must be replayed first",
                                "set priority=0 in repmgr.conf",
                                false));
    }

    private List<Finding> library() {
        return server.setting("shared_preload_libraries").contains("repmgr")
                ? List.of(fine(
                        "shared_preload_libraries",
                        server.setting("shared_preload_libraries"),
                        "repmgr can stay for now; remove it before the next planned restart, then drop the extension"))
                : List.of();
    }

    private List<Finding> crashes() {
        return server.isOff("restart_after_crash")
                ? List.of()
                : List.of(fine(
                        "restart_after_crash",
                        "on",
                        "the agent turns it off with a reload, because only the agent may start the server"));
    }

    private List<Finding> launch() {
        String problem = server.startCommand().problem();
        return problem == null
                ? List.of()
                : List.of(new Finding(
                        SHOULD,
                        "postmaster.opts",
                        "unknown",
                        "cannot determine how the server was started (" + problem
                                + "), and the agent must start it with the same options",
                        "run this command as the user that owns the data directory",
                        false));
    }
}
