package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.conf.RepmgrConf;
import io.pgbaton.contracts.id.ClusterId;
import java.nio.file.Path;

/// The local node's repmgr.conf and the agent.conf generated from it, which is empty if it does not exist yet.
record AdoptedNode(ConfLines repmgr, ConfLines agent, AgentProgram program) {

    static AdoptedNode of(Session session, Path agentConf) {
        return new AdoptedNode(
                ConfLines.read(session.repmgrConf()),
                ConfLines.readIfExists(agentConf),
                AgentProgram.of(session.environment()));
    }

    Survey survey() {
        return program.survey(repmgr.file(), dataDirectory());
    }

    String dataDirectory() {
        return CommandFailed.validated(() -> RepmgrConf.read(repmgr.file()).getOrDefault("data_directory", ""));
    }

    /// Returns the cluster name from the command line, or else from the existing agent.conf.
    ClusterId cluster(Session session) {
        return session.namedCluster()
                .or(() -> agent.get("cluster").map(Session::parseCluster))
                .orElseThrow(() -> CommandFailed.badConfig(
                        "a cluster name is required because repmgr does not have one: specify the same --cluster NAME on"
                                + " every node"));
    }
}
