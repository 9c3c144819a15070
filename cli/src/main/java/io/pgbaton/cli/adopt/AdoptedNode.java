package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.conf.RepmgrConf;
import io.pgbaton.contracts.id.ClusterId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The local node's previous configuration and the agent.conf generated from it, which is empty if it does not exist.
record AdoptedNode(Path source, boolean patroni, ConfLines agent, AgentProgram program) {

    /// After the first step, a node from Patroni is `prepared` and needs only its agent.conf.
    static AdoptedNode of(Session session, Path agentConf, boolean prepared) {
        ConfLines agent = ConfLines.readIfExists(agentConf);
        if (prepared && agent.get("patroni_members").isPresent()) {
            return new AdoptedNode(agentConf, true, agent, AgentProgram.of(session.environment()));
        }
        Path source = session.repmgrConf();
        boolean patroni = Files.isDirectory(source)
                || source.toString().matches("(?i).*\\.ya?ml")
                || ConfLines.read(source).lines().stream().anyMatch(line -> line.startsWith("postgresql:"));
        return new AdoptedNode(source, patroni, agent, AgentProgram.of(session.environment()));
    }

    boolean isPrepared() {
        return source.equals(agent.file());
    }

    Survey survey() {
        return patroni
                ? program.survey(source, dataDirectory(), isPrepared() ? "--adopted" : "--patroni")
                : program.survey(source, dataDirectory());
    }

    String dataDirectory() {
        if (!patroni) {
            return CommandFailed.validated(() -> RepmgrConf.read(source).getOrDefault("data_directory", ""));
        }
        return isPrepared()
                ? AgentConf.read(source).setting("data_directory").orElse("")
                : program.patroniLogin(source, "").getFirst();
    }

    /// The file that receives the passwords from Patroni's configuration.
    Path passfile() {
        return Path.of(agent.file().toAbsolutePath().toString().replaceFirst("(\\.conf)?$", ".pgpass"));
    }

    /// Returns the cluster name from the command line, the existing agent.conf or Patroni's scope.
    Optional<ClusterId> knownCluster(Session session, Optional<Survey.Patroni> found) {
        return session.namedCluster()
                .or(() -> agent.get("cluster")
                        .or(() -> found.map(Survey.Patroni::cluster).filter(name -> name.matches("[a-z0-9].{0,62}")))
                        .map(Session::parseCluster));
    }

    ClusterId cluster(Session session, Optional<Survey.Patroni> found) {
        return knownCluster(session, found)
                .orElseThrow(() -> CommandFailed.badConfig("a cluster name is required because "
                        + (patroni ? "the scope is not a valid one" : "repmgr does not have one")
                        + ": specify the same --cluster NAME on every node"));
    }
}
