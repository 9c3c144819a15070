package io.pgbaton.agent.guard;

import java.util.List;
import java.util.Map;

/// A request for the guard to start PostgreSQL. `id` is never reused. The guard ignores the request after
/// `deadline` (CLOCK_BOOTTIME milliseconds) or after a reboot.
record StartRequest(long id, String boot, long deadline, Map<String, String> environment, List<String> command) {

    StartRequest {
        environment = Map.copyOf(environment);
        command = List.copyOf(command);
    }

    /// Formats the request for the guard. Values must not contain line breaks.
    String format() {
        StringBuilder text = new StringBuilder();
        line(text, "id", Long.toString(id));
        line(text, "boot", boot);
        line(text, "deadline", Long.toString(deadline));
        environment.forEach((name, value) -> line(text, "env", name + "=" + value));
        command.forEach(argument -> line(text, "arg", argument));
        return text.append("end\n").toString();
    }

    private static void line(StringBuilder text, String name, String value) {
        if (value.indexOf('\n') >= 0) {
            throw new IllegalArgumentException(
                    "\"" + value + "\" contains a line break, which the guard does not support");
        }
        text.append(name).append('=').append(value).append('\n');
    }
}
