package io.pgbaton.agent.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A node's repmgr.conf, with its values as written. The settings that repmgr requires are present.
public record RepmgrFile(Path file, Map<String, String> settings) {

    public RepmgrFile {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    public static RepmgrFile read(Path file) {
        Map<String, String> values = new LinkedHashMap<>();
        List<ConfFile.Entry> entries = ConfFile.read(file);
        entries.forEach(entry -> values.put(entry.name(), entry.value()));
        SettingsReader settings = new SettingsReader(entries);
        settings.requiredNumber("node_id", 1);
        for (String name : List.of("node_name", "conninfo", "data_directory")) {
            settings.required(name, "repmgr requires this setting; check that " + file + " is a repmgr.conf");
        }
        RepmgrFile read = new RepmgrFile(file, values);
        read.conninfo();
        return read;
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(settings.get(name)).filter(value -> !value.isEmpty());
    }

    public int nodeId() {
        return Integer.parseInt(get("node_id").orElseThrow());
    }

    public Conninfo conninfo() {
        try {
            Conninfo conninfo = Conninfo.parse(get("conninfo").orElseThrow());
            if (conninfo.port() > 0) {
                return conninfo;
            }
        } catch (IllegalArgumentException e) {
            // Do not show the value, which may contain a password.
        }
        throw new AgentConfigException(
                file + ": conninfo: expected a libpq connection string (keyword=value pairs or a postgresql:// URI)");
    }

    /// Returns why an agent would reject this `conninfo`, or empty if it is acceptable.
    public Optional<String> conninfoProblem() {
        return ConninfoRules.problem(conninfo());
    }
}
