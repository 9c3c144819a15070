package io.pgbaton.cli.setup;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.security.EnrolledNode;
import io.pgbaton.cli.security.HostEnrollment;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeAdmission;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The steps of `pgbaton join`.
final class NodeSetup {

    static final String LAST_STEP = "verify";

    /// The access token is valid for an hour.
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(50);

    private final Session session;
    private final JoiningNode node;
    private final ServerLayout server;
    private final LocalInstallation installation;
    private final NodeEnrollment enrollment;
    private NodeAdmission admission;

    /// Asks the control host which role this host would get.
    NodeSetup(Session session, JoinToken token, JoiningNode node) {
        this.session = session;
        this.node = node;
        this.server = node.server();
        this.installation = LocalInstallation.of(session.environment());
        this.enrollment = new NodeEnrollment(token);
        this.admission = admit(true);
    }

    private NodeAdmission admit(boolean dryRun) {
        try {
            return enrollment.admit(node.applicant(), dryRun);
        } catch (NodeEnrollment.Failure e) {
            throw new CommandFailed(
                    e.isUnreachable() ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG,
                    PrintableText.of(String.valueOf(e.getMessage())));
        }
    }

    /// Takes a place in the cluster. Returns false if the role differs from the planned one, because another host
    /// joined at the same time.
    boolean takePlace() {
        boolean planned = admission.first();
        admission = admit(false);
        return admission.first() == planned;
    }

    private NodeAdmission.NodeSecrets secrets() {
        return Objects.requireNonNull(admission.secrets());
    }

    /// Checks the server and returns the remaining steps.
    SetupPlan plan(boolean restartAllowed) {
        SetupPlan plan = new SetupPlan(session, "join");
        plan.add("files", "write " + JoiningNode.AGENT_CONF + " for " + server.describe(), this::writeFiles);
        plan.add(
                "enroll",
                "obtain a certificate for " + node.applicant().host(),
                () -> new HostEnrollment(
                                JoinToken.parse(secrets().joinToken()),
                                Optional.of(new EnrolledNode(AgentConf.read(JoiningNode.AGENT_CONF))),
                                JoiningNode.CREDENTIALS)
                        .run(List.of(node.applicant().host())));
        if (admission.first()) {
            planPrimary(plan, restartAllowed);
        } else {
            planStandby(plan);
        }
        plan.add("agent", "start pgbaton-agent", installation::enableAgent);
        plan.add(
                "member",
                (admission.first() ? "register this node as the primary of the new cluster " : "clone the primary of ")
                        + node.cluster(),
                this::becomeMember);
        plan.add(
                LAST_STEP,
                admission.first() ? "check that this node is the primary" : "wait until this standby can take over",
                () -> SetupPlan.retry("pgbaton-agent", this::requireReady));
        return plan;
    }

    private void planPrimary(SetupPlan plan, boolean restartAllowed) {
        if (plan.isDone("release") || plan.isDone("agent")) {
            return;
        }
        List<String> changes = new ArrayList<>(List.of("TLS"));
        boolean restart = true;
        if (node.serverIsNew() && !plan.isDone("create")) {
            plan.add("create", "create a server in " + server.data(), () -> {
                server.create();
                server.start();
            });
            changes.add("replication");
        } else if (server.runs() || !plan.isDone("configure")) {
            ServerInspection found = inspectPrimary(restartAllowed);
            changes.addAll(found.restartChanges());
            changes.addAll(found.reloadChanges());
            restart = found.unused() || !found.restartChanges().isEmpty();
        }
        // The agent must be able to start before a running server is changed.
        plan.add("check", "check the agent's configuration and its access to Kafka", this::checkAgent);
        plan.add(
                "configure",
                "add the role pgbaton and its pg_hba.conf lines, and configure " + String.join(", ", changes),
                () -> new ServerPreparation(server).configurePrimary(secrets().password()));
        plan.add("autostart", "disable the operating system's start of this server", server::disableAutostart);
        if (restart) {
            plan.add("release", "stop PostgreSQL, which accepts no writes until it is registered", server::stop);
        } else {
            session.progress(
                    "warning: PostgreSQL keeps running in the operating system's unit. Until pgbaton has restarted it once, stopping that unit or upgrading its package stops the server.");
        }
    }

    private ServerInspection inspectPrimary(boolean restartAllowed) {
        ServerInspection found = ServerInspection.of(server);
        found.obstacle(server).ifPresent(obstacle -> {
            throw CommandFailed.badConfig(
                    "the server in " + server.data() + " " + obstacle + ": follow docs/installation/agents.md instead");
        });
        server.startFileInUse().ifPresent(file -> {
            throw CommandFailed.badConfig(
                    file
                            + " has settings that only Debian's start script reads: put variables into `systemctl edit pgbaton-agent` on every host and options into postgresql.conf, then comment them out there");
        });
        if (!found.unused() && !found.restartChanges().isEmpty() && !restartAllowed) {
            throw CommandFailed.badConfig("PostgreSQL must restart for " + String.join(", ", found.restartChanges())
                    + ", which ends all sessions and empties unlogged tables: add --restart to allow it");
        }
        return found;
    }

    private void planStandby(SetupPlan plan) {
        plan.add("check", "check the agent's configuration and its access to Kafka", this::checkAgent);
        plan.add(
                "primary",
                "wait for the primary of " + node.cluster(),
                () -> SetupPlan.retry("pgbaton-agent", () -> {
                    if (!failover().hasPrimary(node.cluster())) {
                        throw CommandFailed.badConfig(
                                "the first host has not finished joining: finish it there, or follow the rollback in docs/installation/packages.md");
                    }
                }));
        if (server.exists() && !plan.isDone("stop") && !plan.isDone("empty")) {
            requireUnused();
            plan.add("stop", "stop the unused server and disable its start", () -> {
                requireUnused();
                server.disableAutostart();
                server.stop();
            });
        }
        ServerPreparation preparation = new ServerPreparation(server);
        plan.add(
                "empty",
                server.exists() ? "move its data to " + preparation.replacedData() : "create " + server.data(),
                preparation::emptyForStandby);
    }

    private void requireUnused() {
        if (!ServerInspection.of(server).unused()) {
            throw CommandFailed.badConfig(
                    "cluster " + node.cluster() + " already has its first node, and the server in " + server.data()
                            + " contains data: choose another cluster name, or stop the server and move its directory away");
        }
    }

    private void checkAgent() {
        installation
                .program("pgbaton-agent")
                .with("--check-config", "-f", JoiningNode.AGENT_CONF)
                .as(ServerLayout.USER)
                .run();
    }

    private void writeFiles() {
        HostCommand.of(
                        "install",
                        "-d",
                        "-m",
                        "700",
                        "-o",
                        ServerLayout.USER,
                        "-g",
                        ServerLayout.USER,
                        "/var/lib/pgbaton",
                        JoiningNode.CREDENTIALS.path())
                .run();
        HostFiles.write(
                JoiningNode.AGENT_CONF,
                "# All settings: " + installation.home() + "/conf/agent.conf\n"
                        + node.agentConf(admission, secrets().settings().agent()),
                "root:" + ServerLayout.USER,
                "640");
        // Any host matches, because the agent verifies a server's certificate before it logs in.
        HostFiles.write(
                JoiningNode.PASSFILE,
                "*:*:*:" + JoiningNode.ROLE + ":" + secrets().password() + "\n",
                ServerLayout.USER + ":",
                "600");
        if (!Files.exists(CliDefaults.FILE)) {
            CliDefaults.write(secrets().settings().cli(), JoiningNode.CREDENTIALS.path());
        }
    }

    private FailoverClient failover() {
        Map<String, String> variables = new HashMap<>(secrets().settings().cli());
        variables.put(CliDefaults.CREDENTIALS, JoiningNode.CREDENTIALS.path().toString());
        variables.put("PGBATON_TOKEN", secrets().accessToken());
        return session.with(variables).failover();
    }

    private boolean isMember(FailoverClient failover) {
        return failover.view(node.cluster()).member(admission.node()).isPresent();
    }

    /// Waits with dry runs until the agent has reported and, for a standby, until the cluster has a primary.
    private void becomeMember() {
        FailoverClient failover = failover();
        Request.Wish action = admission.first()
                ? new Request.RegisterPrimary(admission.node())
                : new Request.CloneStandby(
                        admission.node(),
                        null,
                        new CloneOptions(
                                true, null, server.debianName() == null ? null : CloneOptions.ExternalFiles.SAMEPATH));
        OperatorRequest request = new OperatorRequest("join", node.cluster(), action, REQUEST_TIMEOUT);
        SetupPlan.retry("pgbaton-agent", () -> {
            if (!isMember(failover)) {
                requireDone(RequestRunner.nested(session, failover, RequestOptions.silentDryRun())
                        .submitAndWait(request));
            }
        });
        if (!isMember(failover)) {
            requireDone(new RequestRunner(session, failover, new RequestOptions()).submitAndWait(request));
        }
    }

    private static void requireDone(RequestRunner.Result result) {
        if (!result.isDone()) {
            throw CommandFailed.badConfig(
                    (result.status().state() == RequestStatus.State.RUNNING ? "the request is still running: " : "")
                            + result.lastStep());
        }
    }

    private void requireReady() {
        ClusterView view = failover().view(node.cluster());
        if (!(view.phase() instanceof Phase.Steady)
                || view.member(admission.node())
                        .filter(member -> member.electable() || view.isPrimary(member.node()))
                        .isEmpty()) {
            throw CommandFailed.badConfig(
                    "node " + admission.node() + " is neither the primary nor an electable standby");
        }
    }
}
