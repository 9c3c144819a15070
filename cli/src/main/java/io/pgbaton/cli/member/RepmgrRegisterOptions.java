package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options of repmgr's `register` commands. They are accepted so that existing scripts keep working, and produce a
/// notice.
public final class RepmgrRegisterOptions {

    @Option(
            names = "--replication-user",
            hidden = true,
            description = "Accepted for repmgr compatibility; set replication_user in agent.conf")
    private @Nullable String replicationUser;

    @Option(
            names = {"--wait-start", "--wait-sync"},
            arity = "0..1",
            hidden = true,
            description = "Accepted for repmgr compatibility; use --wait")
    private List<String> waiting = new ArrayList<>();

    @Option(names = "--upstream-node-id", hidden = true, description = "Not supported; use standby follow")
    private @Nullable Integer upstream;

    /// `ignoredForce` is whether the command has a `--force` option that has no effect.
    void warnIfIgnored(Session session, boolean ignoredForce) {
        if (upstream != null) {
            throw CommandFailed.badConfig(
                    "--upstream-node-id " + upstream + " is not supported here: set upstream_node_id in agent.conf, or"
                            + " register the node and then run pgbaton standby follow --upstream-node-id " + upstream);
        }
        if (ignoredForce) {
            session.progress("--force is ignored: this registration overwrites nothing");
        }
        if (replicationUser != null || !waiting.isEmpty()) {
            session.progress(
                    "--replication-user, --wait-start and --wait-sync are ignored: replication_user is set in agent.conf, and the command always waits");
        }
    }
}
