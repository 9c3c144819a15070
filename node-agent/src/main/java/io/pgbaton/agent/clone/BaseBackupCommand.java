package io.pgbaton.agent.clone;

import io.pgbaton.agent.postgres.SessionSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the `pg_basebackup` command line.
record BaseBackupCommand(Cloner.Request order, List<String> options, TargetLayout layout) {

    private static final String WALDIR = "--waldir";

    /// The operator's options come last, so that they override the configured ones.
    List<String> command(Path copy, SessionSettings settings, int libpq) {
        List<String> command = new ArrayList<>(List.of("pg_basebackup", "-D", copy.toString(), "-P", "-X", "stream"));
        command.addAll(List.of(
                "--checkpoint=fast",
                "--no-password",
                "-d",
                settings.applyTo(order.source().streaming()).formatForLibpq(libpq)));
        layout.mapping().forEach((from, to) -> {
            if (!from.equals(to)) {
                command.addAll(List.of("-T", escaped(from) + "=" + escaped(to)));
            }
        });
        command.addAll(withoutWaldir(options));
        layout.wal().ifPresent(target -> command.add("--waldir=" + target.stagingDirectory()));
        if (Boolean.TRUE.equals(order.options().fastCheckpoint())) {
            command.add("--checkpoint=fast");
        }
        return command;
    }

    private static String escaped(Path path) {
        return path.toString().replace("=", "\\=");
    }

    private static List<String> withoutWaldir(List<String> options) {
        List<String> others = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).equals(WALDIR)) {
                i++;
            } else if (!options.get(i).startsWith(WALDIR + "=")) {
                others.add(options.get(i));
            }
        }
        return others;
    }

    /// Returns the WAL directory that the options specify, if any.
    static Optional<Path> waldir(List<String> options) {
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).startsWith(WALDIR + "=")) {
                return Optional.of(Path.of(options.get(i).substring(WALDIR.length() + 1)));
            }
            if (options.get(i).equals(WALDIR) && i + 1 < options.size()) {
                return Optional.of(Path.of(options.get(i + 1)));
            }
        }
        return Optional.empty();
    }
}
