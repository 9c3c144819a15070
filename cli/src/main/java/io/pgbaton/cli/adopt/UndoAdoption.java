package io.pgbaton.cli.adopt;

import io.pgbaton.cli.daemon.AgentHealthProbe;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Survey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Removes agent.conf and any file that the agent's guard left behind. Not possible after the cluster is
/// registered.
record UndoAdoption(Session session, AdoptedNode adopted, RequestOptions options, boolean force) {

    ExitCode call() {
        ConfLines agent = adopted.agent();
        if (!Files.exists(agent.file())) {
            report(agent.file() + " does not exist: nothing to undo", false);
            return ExitCode.SUCCESS;
        }
        if (!agent.isAdopted() && !force) {
            throw CommandFailed.badConfig(
                    agent.file() + " was not created by adopt: remove it manually, or use --force");
        }
        refuseAfterStart(agent);
        Optional<Path> credentials = AgentSecurity.createdDirectory(agent);
        String paths =
                agent.file() + credentials.map(folder -> " and " + folder).orElse("");
        if (options.isDryRun()) {
            report(paths + " would be removed; dry run: nothing was changed", false);
            return ExitCode.SUCCESS;
        }
        keepWritable();
        new AgentConfFile(agent.file()).remove();
        credentials.ifPresent(UndoAdoption::remove);
        if (adopted.patroni() && Files.exists(adopted.passfile())) {
            new AgentConfFile(adopted.passfile()).remove();
        }
        report(
                paths
                        + (credentials.isPresent() ? " were" : " was")
                        + (adopted.patroni()
                                ? " removed. Start Patroni wherever you stopped it, then run patronictl resume"
                                : " removed. repmgr manages this node: restart repmgrd wherever you stopped it"),
                true);
        return ExitCode.SUCCESS;
    }

    /// Deletes the credentials, because unused keys are only a risk.
    private static void remove(Path credentials) {
        try (Stream<Path> files = Files.exists(credentials) ? Files.list(credentials) : Stream.empty()) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.deleteIfExists(credentials);
        } catch (IOException e) {
            throw CommandFailed.badConfig("agent.conf was removed, but removing " + credentials + " failed (" + e
                    + "): remove it manually, because it contains private keys");
        }
    }

    /// Removes `standby.signal` from the repmgr primary. The guard creates that file on every server, and it would
    /// make the primary start as a standby at its next restart.
    private void keepWritable() {
        Path signal = Path.of(adopted.dataDirectory()).resolve("standby.signal");
        if (!Files.exists(signal)) {
            return;
        }
        boolean primary = adopted.survey()
                .self()
                .map(Survey.Registered::found)
                .filter(found -> found.as() == Survey.Kind.PRIMARY)
                .isPresent();
        try {
            if (primary) {
                Files.delete(signal);
            }
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot remove " + signal + " (" + e
                    + "): remove it manually, or the primary will start as a standby at its next restart");
        }
    }

    private void refuseAfterStart(ConfLines agent) {
        AgentHealthProbe probe = AgentHealthProbe.of(AgentConf.read(agent.file()));
        if (probe.isListening()) {
            throw CommandFailed.badConfig("the agent of this node is running at " + probe.address()
                    + ": stop it first with systemctl disable --now"
                    + " pgbaton-agent. Before --finish, this does not stop PostgreSQL");
        }
        Path state = Path.of(agent.get("state_directory")
                .orElse("/var/lib/pgbaton/" + agent.get("cluster").orElse("") + "-"
                        + agent.get("node_id").orElse("")));
        if (Files.exists(state.resolve("standing"))) {
            throw CommandFailed.badConfig("this node is already managed by pgbaton: " + state
                    + " contains its protocol state. To remove pgbaton from a node, see docs/operations/nodes.md");
        }
    }

    /// The result for `--json`. `file` is the agent.conf that `adopt` wrote.
    record Undone(String file, boolean removed) {}

    private void report(String line, boolean removed) {
        session.print(
                options.isJson() ? JsonText.of(new Undone(adopted.agent().file().toString(), removed)) : line);
    }
}
