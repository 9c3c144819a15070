package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The options that every command accepts, before or after the verb.
@Command(name = "pgbaton", description = "Manages high availability for a fleet of PostgreSQL clusters.")
public final class GlobalOptions {

    @Option(
            names = {"-f", "--config-file"},
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "Configuration file of the local node, which supplies the default cluster and node (default: the first of ./agent.conf, /etc/pgbaton/agent.conf, ./repmgr.conf, /etc/repmgr.conf)")
    @Nullable
    Path configFile;

    @Option(names = "--cluster", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "Cluster to operate on")
    @Nullable
    String cluster;

    @Option(
            names = "--monitor-url",
            paramLabel = "URL[,URL]",
            scope = ScopeType.INHERIT,
            description =
                    "Monitor service URLs, tried in order (default: PGBATON_MONITOR_URL, or http://127.0.0.1:8742)")
    @Nullable
    String monitorUrl;

    @Option(
            names = "--failover-url",
            paramLabel = "URL[,URL]",
            scope = ScopeType.INHERIT,
            description =
                    "Failover service URLs, tried in order (default: PGBATON_FAILOVER_URL, or http://127.0.0.1:8741)")
    @Nullable
    String failoverUrl;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "File with your access token (default: PGBATON_TOKEN, PGBATON_TOKEN_FILE, PGBATON_TOKEN_COMMAND, or ~/.config/pgbaton/token)")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--credentials",
            paramLabel = "FOLDER",
            scope = ScopeType.INHERIT,
            description =
                    "Directory with the CA certificates for HTTPS and, optionally, your client certificate (default: PGBATON_CREDENTIALS, or ~/.config/pgbaton)")
    @Nullable
    Path credentials;

    @Option(
            names = "--notifier-url",
            paramLabel = "URL[,URL]",
            scope = ScopeType.INHERIT,
            description = "Notifier URLs, tried in order (default: PGBATON_NOTIFIER_URL, or http://127.0.0.1:8743)")
    @Nullable
    String notifierUrl;

    @Option(
            names = {"-q", "--quiet"},
            scope = ScopeType.INHERIT,
            description = "Print only results and errors")
    boolean quiet;

    @Option(
            names = {"-t", "--terse"},
            scope = ScopeType.INHERIT,
            description = "Omit issue lists and hints")
    boolean terse;

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "Also print the configuration file and service URLs in use")
    boolean verbose;

    @Option(
            names = {"-L", "--log-level"},
            paramLabel = "LEVEL",
            scope = ScopeType.INHERIT,
            description = "Log level, as in repmgr: DEBUG equals --verbose, and WARNING or higher equals --quiet")
    @Nullable
    Level level;

    /// repmgr's log levels, in increasing severity.
    enum Level {
        DEBUG,
        INFO,
        NOTICE,
        WARNING,
        ERROR,
        ALERT,
        CRIT,
        EMERG
    }

    @Option(
            names = {
                "-d",
                "--dbname",
                "-p",
                "--port",
                "-U",
                "--username",
                "-R",
                "--remote-user",
                "-D",
                "--pgdata",
                "-b",
                "--pg_bindir"
            },
            hidden = true,
            scope = ScopeType.INHERIT,
            description = "Accepted for repmgr compatibility; connection options are ignored")
    List<String> connection = new ArrayList<>();

    @Option(
            names = {"-h", "--host"},
            hidden = true,
            scope = ScopeType.INHERIT,
            description = "Name or address of a host, for init, join and the selector of an operation")
    List<String> hosts = new ArrayList<>();

    @Option(
            names = "--dump-config",
            description = "Print the settings of the configuration file as name|value, with secrets masked, and exit")
    boolean dumpConfig;

    @Option(names = "--version-number", description = "Print the version as a number (10203 for 1.2.3) and exit")
    boolean versionNumber;

    @Option(
            names = {"-?", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print the version and exit")
    boolean version;

    boolean isQuiet() {
        return quiet || (level != null && level.compareTo(Level.WARNING) >= 0);
    }

    boolean isVerbose() {
        return verbose || level == Level.DEBUG;
    }

    /// Prints a notice if any of repmgr's connection options were specified.
    public void warnIfIgnored(Session session, Verb verb) {
        if (verb.usesHost() && !connection.isEmpty()) {
            throw CommandFailed.badConfig("-d, -p, -U, -R, -D and -b do not apply to this command: see --help");
        }
        if (!connection.isEmpty() || (!hosts.isEmpty() && !verb.usesHost())) {
            session.progress(
                    "-d, -h, -p, -U, -R, -D and -b are ignored because this command does not connect to PostgreSQL; select the node with -f, --cluster and --node-id");
        }
    }

    public boolean isDumpConfig() {
        return dumpConfig;
    }

    public boolean isVersionNumber() {
        return versionNumber;
    }
}
