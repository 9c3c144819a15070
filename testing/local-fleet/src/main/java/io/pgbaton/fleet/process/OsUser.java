package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The OS user that servers run as. PostgreSQL refuses to run as root, so root runs it and the other components as
/// an unprivileged user. `commandPrefix` precedes every command and selects the host on which it runs.
public record OsUser(
        String name, String group, boolean switchTo, String home, List<String> commandPrefix, boolean networkAdmin) {

    /// The equivalent of the systemd unit's `LimitNICE`, which lets a guard give its agent a higher priority than
    /// the server.
    private static final List<String> SYS_NICE_OPTIONS = List.of("--inh-caps=+sys_nice", "--ambient-caps=+sys_nice");

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

    /// Returns the current user. For root, returns `postgres`, or `nobody` if that user does not exist.
    public static OsUser forServers() {
        String current = id("-un");
        if (!id("-u").equals("0")) {
            return new OsUser(current, id("-gn"), false, "", List.of(), false);
        }
        String unprivileged = exists("postgres") ? "postgres" : "nobody";
        return new OsUser(unprivileged, id("-gn", unprivileged), true, homeOf(unprivileged), List.of(), false);
    }

    public OsUser {
        commandPrefix = List.copyOf(commandPrefix);
    }

    /// Returns the same user on a simulated host.
    public OsUser withCommandPrefix(List<String> host) {
        return new OsUser(name, group, switchTo, home, host, networkAdmin);
    }

    /// Returns the same user with the capabilities that docs/operations/role-hooks.md grants for a virtual IP
    /// address.
    public OsUser withNetworkAdmin() {
        return new OsUser(name, group, switchTo, home, commandPrefix, true);
    }

    /// Returns a command line that runs `arguments` as this user. It execs the command, so the PID does not change.
    public List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(commandPrefix);
        if (switchTo) {
            // libpq looks for certificates in HOME, and falls back to plaintext if it cannot read that directory.
            command.addAll(List.of("env", "HOME=" + home));
            command.addAll(List.of("setpriv", "--reuid=" + name, "--regid=" + group, "--init-groups"));
            if (networkAdmin) {
                String capabilities = "+net_admin,+net_raw" + (SysNice.ALLOWED ? ",+sys_nice" : "");
                command.addAll(List.of("--inh-caps=" + capabilities, "--ambient-caps=" + capabilities));
            } else if (SysNice.ALLOWED) {
                command.addAll(SYS_NICE_OPTIONS);
            }
            command.add("--");
        }
        command.addAll(arguments);
        return List.copyOf(command);
    }

    /// Recursively changes the owner of `path` to this user.
    public void own(Path path) {
        if (switchTo) {
            ExternalCommand.run(COMMAND_TIMEOUT, List.of("chown", "-R", name + ":" + group, path.toString()));
        }
    }

    /// Whether this user has execute permission on `path`.
    public boolean canAccess(Path path) {
        return ExternalCommand.tryToRun(COMMAND_TIMEOUT, command(List.of("test", "-x", path.toString())))
                        .status()
                == 0;
    }

    private static String homeOf(String user) {
        String[] fields = ExternalCommand.run(COMMAND_TIMEOUT, List.of("getent", "passwd", user))
                .strip()
                .split(":", -1);
        return fields[fields.length - 2];
    }

    private static boolean exists(String user) {
        return ExternalCommand.tryToRun(COMMAND_TIMEOUT, List.of("id", "-u", user))
                        .status()
                == 0;
    }

    private static String id(String... options) {
        List<String> arguments = new ArrayList<>(List.of("id"));
        arguments.addAll(List.of(options));
        ExternalCommand.Result result = ExternalCommand.tryToRun(COMMAND_TIMEOUT, arguments);
        if (result.status() != 0) {
            throw new FleetException("Cannot determine the current user: " + result.output());
        }
        return result.output().strip();
    }

    /// Whether root can pass on CAP_SYS_NICE. A container may not allow it.
    private static final class SysNice {

        private static final boolean ALLOWED = isAllowed();

        private static boolean isAllowed() {
            List<String> arguments = new ArrayList<>(List.of("setpriv"));
            arguments.addAll(SYS_NICE_OPTIONS);
            arguments.addAll(List.of("--", "nice", "-n", "-1", "true"));
            ExternalCommand.Result result = ExternalCommand.tryToRun(COMMAND_TIMEOUT, arguments);
            return result.status() == 0 && result.output().isBlank();
        }
    }
}
