package io.pgbaton.agent.config;

import io.pgbaton.contracts.request.CloneOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the settings for the PostgreSQL server: its location, cloning, replication and PgBouncer.
record ServerSettingsReader(SettingsReader settings) {

    AgentConfig.Server server(AgentConfig.Node node) {
        AgentConfig.Replication replication = new AgentConfig.Replication(
                settings.text("replication_user", node.conninfo().user()),
                settings.text("passfile").map(Path::of),
                settings.bool("use_replication_slots", false),
                settings.bool("rejoin_by_clone", true),
                applyDelay(),
                new AgentConfig.Cloning(
                        settings.text("pg_basebackup_options", ""), tablespaces(), backups(), cloneCommand()),
                failoverSlots());
        Path data = Path.of(
                node.witness() ? "/nonexistent" : settings.required("data_directory", "the server's data directory"));
        if (!data.isAbsolute()) {
            throw settings.invalid("data_directory", "expected an absolute path");
        }
        String options = settings.text("pg_ctl_options", "");
        ManagedSettings.findInOptions(options).ifPresent(name -> {
            throw new AgentConfigException(settings.locationOf("pg_ctl_options") + "pg_ctl_options: " + name
                    + " on the command line would override the value that the agent sets: remove it");
        });
        Optional<Path> binaries = settings.text("pg_bindir").map(Path::of);
        return new AgentConfig.Server(
                data.normalize(), binaries, options, replication, pooler(), external(node), patroniMembers());
    }

    private Optional<AgentConfig.CloneCommand> cloneCommand() {
        Optional<String> copy = settings.text("clone_command");
        Optional<String> restore = settings.text("clone_restore_command");
        if (copy.isEmpty() && restore.isPresent()) {
            throw new AgentConfigException(settings.locationOf("clone_restore_command")
                    + "clone_restore_command must be set together with clone_command");
        }
        return copy.map(command -> new AgentConfig.CloneCommand(command, restore));
    }

    private Optional<AgentConfig.ExternalSource> external(AgentConfig.Node node) {
        Optional<Conninfo> primary = settings.text("external_primary").map(this::externalPrimary);
        Optional<String> restore = settings.text("external_restore_command");
        String slot = settings.text("external_slot", "");
        List<Conninfo> nodes = items("standby_cluster_nodes")
                .map(item -> address("standby_cluster_nodes", item))
                .toList();
        if (!slot.matches("[a-z0-9_]{0,63}") || (!slot.isEmpty() && primary.isEmpty())) {
            throw settings.invalid("external_slot", "expected the name of a slot on external_primary");
        }
        if (!nodes.isEmpty() && nodes.stream().noneMatch(node.conninfo()::sameServerAs)) {
            throw settings.invalid(
                    "standby_cluster_nodes", "must include this node, with the host and port of conninfo");
        }
        return primary.isEmpty() && restore.isEmpty()
                ? Optional.empty()
                : Optional.of(new AgentConfig.ExternalSource(primary, slot, restore, nodes));
    }

    private Conninfo externalPrimary(String text) {
        try {
            Conninfo conninfo = Conninfo.parse(text);
            if (conninfo.get("host").isPresent() && conninfo.get("password").isEmpty()) {
                return conninfo;
            }
        } catch (IllegalArgumentException _) {
            // Do not show the value, which may contain a password.
        }
        throw new AgentConfigException(
                settings.locationOf("external_primary")
                        + "external_primary: expected a libpq connection string with a host; put its password in the password file");
    }

    private Map<String, Conninfo> patroniMembers() {
        Map<String, Conninfo> members = new LinkedHashMap<>();
        items("patroni_members").forEach(item -> {
            int equals = item.lastIndexOf('=');
            if (equals < 1) {
                throw settings.invalid("patroni_members", "expected NAME=HOST:PORT for each member");
            }
            members.put(item.substring(0, equals), address("patroni_members", item.substring(equals + 1)));
        });
        return members;
    }

    private Stream<String> items(String name) {
        return Stream.of(settings.text(name, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty());
    }

    private Conninfo address(String name, String text) {
        return Conninfo.ofEndpoint(text)
                .orElseThrow(() -> settings.invalid(name, "expected host:port for each server"));
    }

    private List<String> failoverSlots() {
        List<String> patterns = Stream.of(settings.text("failover_slots", "").split(",", -1))
                .map(pattern -> pattern.strip().toLowerCase(Locale.ROOT).replaceAll("\\*+", "*"))
                .filter(pattern -> !pattern.isEmpty())
                .toList();
        if (!patterns.stream()
                .allMatch(pattern -> pattern.length() <= 63 && pattern.matches("[a-z0-9_]*(\\*[a-z0-9_]*){0,2}"))) {
            throw settings.invalid(
                    "failover_slots", "expected a comma-separated list of slot names, each with up to two * wildcards");
        }
        return patterns;
    }

    /// As in PostgreSQL, a number without a unit means milliseconds.
    private Optional<String> applyDelay() {
        Optional<String> delay = settings.text("recovery_min_apply_delay");
        if (delay.isPresent() && !delay.get().matches("\\d{1,9}\\s*(ms|s|min|h|d)?")) {
            throw settings.invalid("recovery_min_apply_delay", "expected a PostgreSQL duration, such as 30min or 1h");
        }
        return delay;
    }

    private Map<Path, Path> tablespaces() {
        Map<Path, Path> mapping = new LinkedHashMap<>();
        for (String pair : settings.text("tablespace_mapping")
                .map(text -> text.split(",", -1))
                .orElse(new String[0])) {
            String[] sides = pair.strip().split("=", -1);
            if (sides.length != 2 || !sides[0].startsWith("/") || !sides[1].startsWith("/")) {
                throw settings.invalid("tablespace_mapping", "expected OLD=NEW[,OLD=NEW] with absolute paths");
            }
            mapping.put(Path.of(sides[0]).normalize(), Path.of(sides[1]).normalize());
        }
        return mapping;
    }

    private Optional<AgentConfig.Backups> backups() {
        Optional<AgentConfig.Backups> pgbackrest =
                backups(CloneOptions.Tool.PGBACKREST, "pgbackrest_stanza", "pgbackrest_config");
        Optional<AgentConfig.Backups> barman = backups(CloneOptions.Tool.BARMAN, "barman_server", "barman_config");
        if (pgbackrest.isPresent() && barman.isPresent()) {
            throw new AgentConfigException(
                    "pgbackrest_stanza and barman_server are both set, but clones can use only one"
                            + " backup tool: remove one of them");
        }
        return pgbackrest.or(() -> barman);
    }

    private Optional<AgentConfig.Backups> backups(CloneOptions.Tool tool, String nameSetting, String fileSetting) {
        Optional<String> name = settings.text(nameSetting);
        Optional<Path> file = settings.text(fileSetting).map(Path::of);
        if (file.isPresent() && name.isEmpty()) {
            throw settings.invalid(fileSetting, "must be set together with " + nameSetting);
        }
        if (file.filter(path -> !path.isAbsolute()).isPresent()) {
            throw settings.invalid(fileSetting, "expected an absolute path");
        }
        // The value ends up in restore_command, which a shell interprets.
        if (name.filter(text -> !text.matches("[A-Za-z0-9_][A-Za-z0-9_.-]*")).isPresent()) {
            throw settings.invalid(nameSetting, "expected a name of letters, digits, _, . and -");
        }
        if (file.filter(path -> !path.toString().matches("[A-Za-z0-9_./-]+")).isPresent()) {
            throw settings.invalid(fileSetting, "expected a path of letters, digits, _, ., / and -");
        }
        return name.map(text -> new AgentConfig.Backups(tool, text, file));
    }

    private static Conninfo console(String text) {
        try {
            return Conninfo.parse(text);
        } catch (IllegalArgumentException e) {
            // Do not show the value, which may contain a password.
            throw new AgentConfigException("pgbouncer: expected a libpq connection string for the admin console");
        }
    }

    private Optional<AgentConfig.Pooler> pooler() {
        Optional<String> console = settings.text("pgbouncer");
        if (console.isEmpty()) {
            return Optional.empty();
        }
        Path file = Path.of(settings.required(
                "pgbouncer_database_file", "the file with PgBouncer's [databases], which the agent updates"));
        if (!file.isAbsolute()) {
            throw settings.invalid("pgbouncer_database_file", "expected an absolute path");
        }
        List<String> databases = List.of(settings.required("pgbouncer_databases", "the databases that PgBouncer serves")
                .split("\\s*,\\s*"));
        if (!databases.stream().allMatch(name -> name.matches("[A-Za-z0-9_][A-Za-z0-9_$.-]*"))) {
            throw settings.invalid("pgbouncer_databases", "expected a comma-separated list of database names");
        }
        return Optional.of(new AgentConfig.Pooler(console(console.get()), file, databases));
    }
}
