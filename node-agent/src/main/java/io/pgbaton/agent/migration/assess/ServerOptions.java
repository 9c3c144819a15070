package io.pgbaton.agent.migration.assess;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Converts a server's startup options to `pg_ctl_options` for agent.conf. They may be the only place that
/// specifies the port or, as on Debian, `config_file`.
final class ServerOptions {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

    private ServerOptions() {}

    /// Returns an empty string if there are no options. Omits `-D`, which the agent supplies.
    static String format(List<String> options) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            String option = options.get(i);
            if (option.equals("-D")) {
                i++;
            } else if (!option.startsWith("-D")) {
                words.add(PLAIN.matcher(option).matches() ? option : "'" + option + "'");
            }
        }
        return words.isEmpty() ? "" : "-o \"" + String.join(" ", words) + "\"";
    }
}
