package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The pgbaton installation that this CLI belongs to.
public record LocalInstallation(Path home) {

    public static final Path NEEDRESTART_EXCEPTION = Path.of("/etc/needrestart/conf.d/pgbaton.conf");

    private static final Path DEFAULT_HOME = Path.of("/opt/pgbaton");

    /// Prefers the link that an upgrade moves.
    public static LocalInstallation of(Map<String, String> environment) {
        Path home = Path.of(environment.getOrDefault("PGBATON_HOME", DEFAULT_HOME.toString()));
        try {
            return new LocalInstallation(Files.isSameFile(home, DEFAULT_HOME) ? DEFAULT_HOME : home);
        } catch (IOException _) {
            return new LocalInstallation(home);
        }
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    public static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    public static void requireRootAndSystemd() {
        if (!isRoot()) {
            throw CommandFailed.badConfig("this command must run as root");
        }
        if (!hasSystemd()) {
            throw CommandFailed.badConfig(
                    "systemd is not running on this host: follow docs/installation/services.md instead");
        }
    }

    public HostCommand program(String name) {
        return HostCommand.of(home.resolve("bin").resolve(name));
    }

    public HostCommand cli(Object... arguments) {
        return program("pgbaton").with(arguments);
    }

    /// Installs the unit unless a package or an administrator has.
    public void install(String unit) {
        if (!HostCommand.of("systemctl", "cat", unit).attempt().succeeded()) {
            HostFiles.write(
                    Path.of("/etc/systemd/system", unit),
                    HostFiles.read(home.resolve("systemd").resolve(unit)).replace(DEFAULT_HOME + "/", home + "/"),
                    "root:",
                    "644");
            HostCommand.of("systemctl", "daemon-reload").run();
        }
    }

    public void enable(String unit) {
        install(unit);
        HostCommand.of("systemctl", "enable", "--now", unit).run();
    }

    /// Starts the agent's unit, and keeps needrestart from restarting it together with PostgreSQL.
    public void enableAgent() {
        if (!Files.exists(NEEDRESTART_EXCEPTION)) {
            HostCommand.of("install", "-Dm644", home.resolve("systemd/needrestart.conf"), NEEDRESTART_EXCEPTION)
                    .run();
        }
        enable("pgbaton-agent.service");
    }

    public static void requireFreePort(int port, String purpose) {
        try (ServerSocket _ = new ServerSocket(port)) {
            // Binding is the test.
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "port " + port + ", which " + purpose + " needs, is in use: find the program with ss -ltnp");
        }
    }

    public static void requireResolvable(String host) {
        try {
            InetAddress.getAllByName(host);
        } catch (UnknownHostException _) {
            throw CommandFailed.badConfig(
                    "--host " + host + " cannot be resolved: add it to DNS, or specify an IP address");
        }
    }
}
