package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.credentials.renewal.JoinToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The steps of `pgbaton join`.
final class NodeSetup {

    static final String LAST_STEP = "verify";

    private static final String UNIT = "pgbaton-agent";

    private final Session session;
    private final JoiningNode node;
    private final ServerLayout server;
    private final LocalInstallation installation;
    private final NodeAdmissionClient client;

    /// Asks the control host which role this host would get.
    NodeSetup(Session session, JoinToken token, JoiningNode node) {
        this.session = session;
        this.node = node;
        this.server = node.server();
        this.installation = LocalInstallation.of(session.environment());
        this.client = new NodeAdmissionClient(session, token, node.applicant(), JoiningNode.AGENT_CONF);
    }

    boolean takePlace() {
        return client.takePlace();
    }

    /// Checks the server and returns the remaining steps.
    SetupPlan plan(boolean restartAllowed) {
        SetupPlan plan = new SetupPlan(session, "join");
        plan.add(
                "files",
                "write " + JoiningNode.AGENT_CONF + " for " + server.describe(),
                () -> client.writeFiles(
                        node.agentConf(
                                client.admission(), client.secrets().settings().agent()),
                        JoiningNode.PASSFILE));
        client.planEnrollment(plan);
        boolean first = client.admission().first();
        boolean existingStandby = !first
                && (plan.isDone("upstream")
                        || (!plan.isDone("stop")
                                && !plan.isDone("empty")
                                && server.runs()
                                && ServerInspection.of(server).standby()));
        if (first || existingStandby) {
            planRunningServer(plan, restartAllowed);
        } else {
            planStandby(plan);
        }
        plan.add("agent", "start pgbaton-agent", () -> {
            installation.rotateServerLog();
            installation.enableWithoutRestarts(UNIT);
        });
        if (first) {
            plan.add(
                    "member",
                    "register this node as the primary of the new cluster " + node.cluster(),
                    () -> client.registration(UNIT).asPrimary());
        } else if (existingStandby) {
            plan.add(
                    "member",
                    "stream as a node of " + node.cluster() + ", and drop the former replication slot",
                    () -> {
                        client.registration(UNIT).awaitReady();
                        SetupPlan.retry(UNIT, new ExistingStandby(node, client)::dropFormerSlot);
                    });
        } else {
            plan.add(
                    "member",
                    "clone the primary of " + node.cluster(),
                    () -> client.registration(UNIT).asClone(server.debianName() != null));
        }
        plan.add(
                "units",
                "make the agent's unit wait for the server's volumes",
                new HostIntegration(server)::extendUnits);
        plan.add(
                LAST_STEP,
                first ? "check that this node is the primary" : "wait until this standby can take over",
                () -> {
                    client.registration(UNIT).awaitReady();
                    requireValidCertificate();
                });
        return plan;
    }

    private void planRunningServer(SetupPlan plan, boolean restartAllowed) {
        if (plan.isDone("release") || plan.isDone("agent")) {
            return;
        }
        List<String> changes = new ArrayList<>(List.of(
                node.serverCa() == null
                        ? "TLS with this node's certificate in place of the current one"
                        : "no TLS setting"));
        boolean restart = true;
        if (node.serverIsNew() && !plan.isDone("create")) {
            if (node.serverCa() != null) {
                throw CommandFailed.badConfig(
                        "--server-ca needs a running server with its own certificate on the first host");
            }
            plan.add("create", "create a server in " + server.data(), () -> {
                server.create();
                server.start();
            });
            changes.add("replication");
        } else if (server.runs() || !plan.isDone("configure")) {
            ServerInspection found = inspect(restartAllowed);
            changes.addAll(found.restartChanges());
            changes.addAll(found.reloadChanges());
            restart = found.unused() || !found.restartChanges().isEmpty();
        }
        // The agent must be able to start before a running server is changed.
        client.planCheck(plan);
        if (!client.admission().first()) {
            plan.add(
                    "upstream",
                    "check that this standby streams from the primary of " + node.cluster(),
                    new ExistingStandby(node, client)::check);
        }
        plan.add(
                "configure",
                "add the role pgbaton and its pg_hba.conf lines, and configure " + String.join(", ", changes),
                () -> new ServerPreparation(server).configure(client.secrets().password(), node.serverCa() != null));
        plan.add("autostart", "disable the operating system's start of this server", server::disableAutostart);
        if (restart) {
            plan.add("release", "stop PostgreSQL, which accepts no writes until it is registered", server::stop);
        } else {
            session.progress(
                    "warning: PostgreSQL keeps running in the operating system's unit. Until pgbaton has restarted it once, stopping that unit or upgrading its package stops the server.");
        }
    }

    private ServerInspection inspect(boolean restartAllowed) {
        ServerInspection found = ServerInspection.of(server);
        if (found.standby() && client.admission().first()) {
            throw CommandFailed.badConfig("the server in " + server.data() + " is a standby: join its primary first");
        }
        if (found.hasOwnTls() && node.serverCa() == null) {
            throw CommandFailed.badConfig(
                    "the server has its own TLS certificate or CA, which clients may depend on: to keep them, add --server-ca FILE with the CA that signed the servers' certificates");
        }
        requireValidCertificate();
        warnAboutTlsClients();
        found.obstacle(server).ifPresent(obstacle -> {
            throw CommandFailed.badConfig("the server in " + server.data() + " " + obstacle
                    + ": see docs/installation/packages.md#servers-that-join-cannot-set-up");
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
        client.planCheck(plan);
        plan.add(
                "primary",
                "wait for the primary of " + node.cluster(),
                () -> SetupPlan.retry("pgbaton-agent", () -> {
                    if (!client.failover().hasPrimary(node.cluster())) {
                        throw CommandFailed.badConfig(
                                "cluster " + node.cluster()
                                        + " has no primary: finish `pgbaton join` on its first host, or, if that host or the cluster was removed, follow the rollback in docs/installation/packages.md");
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

    private void warnAboutTlsClients() {
        String clients = server.sql(
                "SELECT string_agg(DISTINCT host(client_addr), ', ') FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE ssl;");
        if (node.serverCa() == null && !clients.isEmpty()) {
            session.progress(
                    "warning: these clients use TLS: " + clients
                            + ". Any that verifies the current certificate, or has a client certificate, cannot reconnect. To keep the TLS settings, use --server-ca.");
        }
    }

    /// Connects as the other nodes will. An error from the server means that libpq has accepted its certificate.
    private void requireValidCertificate() {
        if (node.serverCa() == null) {
            return;
        }
        String listening = server.sql("SHOW listen_addresses;");
        ProcessResult login = server.postgres()
                .program("psql")
                .with("-Xw", "-c", "", "-h", node.applicant().host(), "-p", server.port())
                .as(ServerLayout.USER)
                .withEnvironment(Map.of(
                        "LC_ALL",
                        "C",
                        "PGSSLMODE",
                        "verify-full",
                        "PGSSLROOTCERT",
                        node.serverCa(),
                        "PGCONNECT_TIMEOUT",
                        "10",
                        "PGHOSTADDR",
                        listening.matches("localhost|127.0.0.1") ? "127.0.0.1" : ""))
                .attempt();
        if (!login.succeeded()
                && !login.err().contains("fe_sendauth")
                && !login.err().contains("FATAL")) {
            throw CommandFailed.badConfig("the other nodes could not verify this server as "
                    + node.applicant().host() + ": " + login.problem() + ". Correct --host or --server-ca");
        }
    }
}
