package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The OS user that servers run as. PostgreSQL refuses to run as root, so root runs it and the other components as
/// an unprivileged user. `commandPrefix` precedes every command and selects the host on which it runs.
public record OsUser(String name, String group, boolean switchTo, String home, List<String> entrance) {

    /// The equivalent of the systemd unit's `LimitNICE`, which lets a guard give its agent a higher priority than
    /// the server.
    private static final List<String> MAY_BE_AHEAD = List.of("--inh-caps=+sys_nice", "--ambient-caps=+sys_nice");

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// Returns the current user. For root, returns `postgres`, or `nobody` if that user does not exist.
    public static OsUser forServers() {
        String current = id("-un");
        if (!id("-u").equals("0")) {
            return new OsUser(current, id("-gn"), false, "", List.of());
        }
        String unprivileged = exists("postgres") ? "postgres" : "nobody";
        return new OsUser(unprivileged, id("-gn", unprivileged), true, homeOf(unprivileged), List.of());
    }

    public OsUser {
        entrance = List.copyOf(entrance);
    }

    /// Returns the same user on a simulated host.
    public OsUser entering(List<String> host) {
        return new OsUser(name, group, switchTo, home, host);
    }

    /// Returns a command line that runs `arguments` as this user. It execs the command, so the PID does not change.
    public List<String> command(List<String> words) {
        List<String> command = new ArrayList<>(entrance);
        if (switchTo) {
            // libpq looks for certificates in HOME, and falls back to plaintext if it cannot read that directory.
            command.addAll(List.of("env", "HOME=" + home));
            command.addAll(List.of("setpriv", "--reuid=" + name, "--regid=" + group, "--init-groups"));
            command.addAll(Ahead.ALLOWED ? MAY_BE_AHEAD : List.of());
            command.add("--");
        }
        command.addAll(words);
        return List.copyOf(command);
    }

    /// Recursively changes the owner of `path` to this user.
    public void own(Path path) {
        if (switchTo) {
            ExternalCommand.run(PATIENCE, List.of("chown", "-R", name + ":" + group, path.toString()));
        }
    }

    /// Whether this user has execute permission on `path`.
    public boolean reaches(Path path) {
        return ExternalCommand.tryToRun(PATIENCE, command(List.of("test", "-x", path.toString())))
                        .status()
                == 0;
    }

    private static String homeOf(String user) {
        String[] fields = ExternalCommand.run(PATIENCE, List.of("getent", "passwd", user))
                .strip()
                .split(":", -1);
        return fields[fields.length - 2];
    }

    private static boolean exists(String user) {
        return ExternalCommand.tryToRun(PATIENCE, List.of("id", "-u", user)).status() == 0;
    }

    private static String id(String... options) {
        List<String> words = new ArrayList<>(List.of("id"));
        words.addAll(List.of(options));
        ExternalCommand.Ended ended = ExternalCommand.tryToRun(PATIENCE, words);
        if (ended.status() != 0) {
            throw new FleetException("Cannot determine the current user: " + ended.output());
        }
        return ended.output().strip();
    }

    /// Whether root can pass on CAP_SYS_NICE. A container may not allow it.
    private static final class Ahead {

        private static final boolean ALLOWED = isAllowed();

        private static boolean isAllowed() {
            List<String> words = new ArrayList<>(List.of("setpriv"));
            words.addAll(MAY_BE_AHEAD);
            words.addAll(List.of("--", "nice", "-n", "-1", "true"));
            ExternalCommand.Ended tried = ExternalCommand.tryToRun(PATIENCE, words);
            return tried.status() == 0 && tried.output().isBlank();
        }
    }
}
