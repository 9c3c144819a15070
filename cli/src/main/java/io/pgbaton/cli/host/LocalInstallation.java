package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The pgbaton installation that this CLI belongs to.
public record LocalInstallation(Path home) {

    public static final Path NEEDRESTART_EXCEPTION = Path.of("/etc/needrestart/conf.d/pgbaton.conf");

    private static final Path DEFAULT_HOME = Path.of("/opt/pgbaton");
    private static final int PROBE_MILLIS = 3_000;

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
                    "systemd is not running on this host: follow docs/installation/manual.md instead");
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
        install(unit.replaceFirst("@.*[.]", "@."));
        HostCommand.of("systemctl", "enable", "--now", unit).run();
    }

    /// Adds settings to a unit, without restarting it.
    public static void extend(String unit, String settings) {
        Path directory = Path.of("/etc/systemd/system", unit + ".d");
        HostCommand.of("mkdir", "-p", "-m", "755", directory).run();
        HostFiles.write(
                directory.resolve("10-pgbaton.conf"),
                "# Written by pgbaton. Make changes with systemctl edit.\n" + settings,
                "root:",
                "644");
        HostCommand.of("systemctl", "daemon-reload").run();
    }

    /// Starts the unit of an agent or a broker, and keeps needrestart from restarting it.
    public void enableWithoutRestarts(String unit) {
        installUnlessPresent(NEEDRESTART_EXCEPTION, HostFiles.read(home.resolve("systemd/needrestart.conf")));
        enable(unit + ".service");
    }

    /// Rotates the server logs in the default state directories, unless a package or an administrator does.
    public void rotateServerLog() {
        rotateServerLog("pgbaton", "/var/lib/pgbaton/*", "postgres");
    }

    public void rotateServerLog(String name, String stateDirectory, String user) {
        installUnlessPresent(
                Path.of("/etc/logrotate.d", name),
                HostFiles.read(home.resolve("share/logrotate/pgbaton"))
                        .replace("/var/lib/pgbaton/*", stateDirectory)
                        .replace("su postgres postgres", "su " + user + " " + user));
    }

    private static void installUnlessPresent(Path file, String text) {
        if (!Files.exists(file)) {
            HostCommand.of("install", "-d", file.resolveSibling("")).run();
            HostFiles.write(file, text, "root:", "644");
        }
    }

    public static boolean isFreePort(int port) {
        try (ServerSocket _ = new ServerSocket(port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public static void requireFreePort(int port, String purpose) {
        if (!isFreePort(port)) {
            throw CommandFailed.badConfig(
                    "port " + port + ", which " + purpose + " needs, is in use: find the program with ss -ltnp");
        }
    }

    /// Fails unless a connection to `host` on this free port arrives here. That also holds behind a forwarded address.
    public static void requireOwnName(String host, int port) {
        requireResolvable(host);
        try (ServerSocket listener = new ServerSocket(port);
                Socket probe = new Socket()) {
            listener.setSoTimeout(PROBE_MILLIS);
            probe.connect(new InetSocketAddress(host, port), PROBE_MILLIS);
            listener.accept().close();
        } catch (IOException _) {
            throw CommandFailed.badConfig("--host " + host + " does not lead to this host on port " + port
                    + ": correct the name, or open that port");
        }
    }

    private static void requireResolvable(String host) {
        try {
            InetAddress.getAllByName(host);
        } catch (UnknownHostException _) {
            throw CommandFailed.badConfig(
                    "--host " + host + " cannot be resolved: add it to DNS, or specify an IP address");
        }
    }
}
