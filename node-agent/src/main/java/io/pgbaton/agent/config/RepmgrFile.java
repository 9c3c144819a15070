package io.pgbaton.agent.config;

import io.pgbaton.contracts.conf.RepmgrConf;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A node's repmgr.conf, with the values that repmgr reads from it. The settings that repmgr requires are present.
public record RepmgrFile(Path file, Map<String, String> settings) {

    public RepmgrFile {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    public static RepmgrFile read(Path file) {
        Map<String, String> values;
        try {
            values = RepmgrConf.read(file);
        } catch (IllegalArgumentException e) {
            throw new AgentConfigException(String.valueOf(e.getMessage()));
        }
        RepmgrFile read = new RepmgrFile(file, values);
        for (String name : List.of("node_id", "node_name", "conninfo", "data_directory")) {
            if (read.get(name).isEmpty()) {
                throw new AgentConfigException(
                        name + " is missing: repmgr requires this setting; check that " + file + " is a repmgr.conf");
            }
        }
        if (!read.get("node_id").orElseThrow().matches("0*+[1-9]\\d{0,9}")
                || Long.parseLong(read.get("node_id").orElseThrow()) > Integer.MAX_VALUE) {
            throw new AgentConfigException(file + ": node_id: expected an integer of at least 1");
        }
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
