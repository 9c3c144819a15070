package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton adopt`: migrates a node, and finally its cluster, from repmgr or Patroni to pgbaton.
@Command(
        name = "adopt",
        description = {
            "Migrates a running repmgr or Patroni cluster to pgbaton without restarting PostgreSQL.",
            "Run it on each node's host. It checks the node and its cluster, reports problems to fix, and writes "
                    + "agent.conf. Running processes are not affected. Use --undo to revert this step.",
            "Then follow the printed steps, and use --finish to register the primary. The standbys join "
                    + "automatically. Run it as root or as the owner of the data directory. -f specifies the node's repmgr.conf or patroni.yml."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton adopt -f /etc/repmgr.conf --dry-run",
            "  pgbaton adopt -f /etc/patroni/config.yml --dry-run",
            "  pgbaton adopt -f /etc/repmgr.conf --cluster orders --bus kafka-1:9093,kafka-2:9093 --join TOKEN",
            "  pgbaton adopt -f /etc/repmgr.conf --undo",
            "  pgbaton adopt -f /etc/repmgr.conf --finish --failover-url https://services:8741"
        })
public final class AdoptCommand implements Verb {

    @Option(
            names = "--bus",
            paramLabel = "HOST:PORT[,...]",
            description = "Kafka bootstrap servers to write to agent.conf")
    private @Nullable String bus;

    @Option(
            names = "--bus-conf",
            paramLabel = "FILE",
            description = "File with the kafka.* authentication and TLS settings, to include in agent.conf")
    private @Nullable Path busConf;

    @Option(
            names = "--http-listen",
            paramLabel = "HOST:PORT",
            description = "Listen address of the agent (default: the host in conninfo, port 8008; for Patroni, 8108)")
    private @Nullable String httpListen;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "File with the cluster secret, which must be the same on every node (openssl rand -hex 32)")
    private @Nullable Path secretFile;

    @Option(
            names = "--join",
            paramLabel = "TOKEN",
            description = "Join token from `pgbaton security join`, used to obtain the agent's certificate and keys")
    private @Nullable String join;

    @Option(
            names = "--insecure",
            description =
                    "Run the agent without certificates. Anyone who can reach it can then stop, reconfigure and read"
                            + " this server")
    private boolean insecure;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            defaultValue = "/etc/pgbaton/agent.conf",
            description = "Path of the agent.conf to write (default: ${DEFAULT-VALUE})")
    private Path output = Path.of("/etc/pgbaton/agent.conf");

    @Option(names = "--force", description = "Overwrite (or with --undo, remove) a file that adopt did not create")
    private boolean force;

    @Option(
            names = "--undo",
            description =
                    "Remove agent.conf and leave the node to repmgr or Patroni. Only possible before --finish, with the agent stopped")
    private boolean undo;

    @Option(
            names = "--finish",
            description = "Register the primary. Run once, after stopping repmgrd or Patroni and starting the agents")
    private boolean finish;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.PROMOTION_FAIL, ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        if (undo && finish) {
            throw CommandFailed.badConfig("--undo and --finish cannot be used together");
        }
        AdoptedNode adopted = AdoptedNode.of(session, output, undo || finish);
        if (undo) {
            return new UndoAdoption(session, adopted, options, force).call();
        }
        return finish
                ? new FinishAdoption(session, adopted, options).call()
                : new PrepareAdoption(
                                session,
                                adopted,
                                options,
                                new PrepareAdoption.Arguments(
                                        bus, busConf, httpListen, secretFile, join, insecure, force))
                        .call();
    }
}
