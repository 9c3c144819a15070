package io.pgbaton.cli.adopt;

import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.conf.ConfLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The lines of a configuration file, parsed only as far as `adopt` needs. The agent does the full validation.
record ConfLines(Path file, List<String> lines) {

    static ConfLines read(Path file) {
        return new ConfLines(file, AgentConf.linesOf(file));
    }

    static ConfLines readIfExists(Path file) {
        return Files.isReadable(file) ? read(file) : new ConfLines(file, List.of());
    }

    /// Treats `include` as a setting, because `adopt` rewrites only this file.
    Optional<String> get(String name) {
        Map<String, String> settings = new HashMap<>();
        for (String line : lines) {
            if (ConfLine.parse(line) instanceof ConfLine.Setting(String key, String value)) {
                settings.put(key, value);
            }
        }
        return Optional.ofNullable(settings.get(name)).filter(value -> !value.isEmpty());
    }

    boolean isAdopted() {
        return !lines.isEmpty() && lines.getFirst().startsWith(AgentConfText.MARK);
    }
}
