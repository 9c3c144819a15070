package io.pgbaton.cli.check;

import io.pgbaton.cli.outcome.ExitCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// The result of a check. `measured` is the Nagios performance data.
public record CheckResult(Level level, String details, List<Measure> measured) {

    public enum Level {
        OK(ExitCode.SUCCESS),
        WARNING(ExitCode.CHECK_WARNING),
        CRITICAL(ExitCode.CHECK_CRITICAL),
        UNKNOWN(ExitCode.CHECK_UNKNOWN);

        private final ExitCode exitCode;

        Level(ExitCode exitCode) {
            this.exitCode = exitCode;
        }

        public ExitCode exitCode() {
            return exitCode;
        }
    }

    /// A value followed by its warning and critical thresholds, if any, as in `lag=12;300;600`.
    public record Measure(String name, List<String> values) {
        @Override
        public String toString() {
            return name + "=" + String.join(";", values);
        }
    }

    static CheckResult ok(String details) {
        return new CheckResult(Level.OK, details, List.of());
    }

    static CheckResult critical(String details) {
        return new CheckResult(Level.CRITICAL, details, List.of());
    }

    static CheckResult unknown(String details) {
        return new CheckResult(Level.UNKNOWN, details, List.of());
    }

    CheckResult with(String name, Object... values) {
        Measure one =
                new Measure(name, Arrays.stream(values).map(String::valueOf).toList());
        List<Measure> more = new java.util.ArrayList<>(measured);
        more.add(one);
        return new CheckResult(level, details, List.copyOf(more));
    }

    /// Formats the result as in `OK (0 seconds)`.
    public String text() {
        return level + " (" + details + ")";
    }

    /// Formats the result as Nagios plugin output, as in `REPMGR_REPLICATION_LAG OK: 0 seconds | lag=0;300;600`.
    public String nagios(Check check) {
        String data = measured.stream().map(Measure::toString).collect(Collectors.joining(" "));
        return check.label() + " " + level + ": " + details + (data.isEmpty() ? "" : " | " + data);
    }
}
