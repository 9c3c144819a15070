package io.pgbaton.cli.setup;

import io.pgbaton.cli.client.ServiceAddresses;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton join`: makes this host a node of a cluster.
@Command(
        name = "join",
        customSynopsis = "pgbaton join TOKEN --cluster NAME [--host NAME] [OPTIONS]",
        description = {
            "Adds this host to a cluster. The first host becomes the primary, with its running PostgreSQL server or a new one. Later hosts are cloned from the primary, unless they already run a standby of it.",
            "--host is the name or address at which other hosts reach this one (default: its address on the route to the control host). Run the command as root. Running it again finishes an interrupted setup."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton join TOKEN --cluster orders --dry-run",
            "  pgbaton join TOKEN --cluster orders --host db1.example.org --location zone-a"
        })
public final class JoinCommand implements Verb {

    @Parameters(
            paramLabel = "TOKEN",
            description = "Token from `pgbaton init` or `pgbaton token join`, or @FILE to read it from a file")
    private String token = "";

    @Option(names = "--location", paramLabel = "NAME", description = "Zone or site of this host")
    private String location = "default";

    @Option(
            names = "--data-directory",
            paramLabel = "DIR",
            description = "Data directory (default: that of the only server of Debian's or Red Hat's packages)")
    private @Nullable Path dataDirectory;

    @Option(
            names = "--pg-bindir",
            paramLabel = "DIR",
            description = "PostgreSQL programs (default: those of the server's version, or the newest installed)")
    private @Nullable Path bindir;

    @Option(names = "--witness", description = "Add a witness, which has no server")
    private boolean witness;

    @Option(
            names = "--server-ca",
            paramLabel = "FILE",
            description =
                    "Keep the servers' own TLS certificates, which this CA has signed. Use it on all hosts of the cluster")
    private @Nullable Path serverCa;

    @Option(
            names = "--aliases",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Further names for the node's certificate, such as a virtual address. The token must list them")
    private List<String> aliases = new ArrayList<>();

    @Option(
            names = "--restart",
            description = "Allow restarting a server that contains data, if its settings require it")
    private boolean restart;

    @Option(
            names = "--dry-run",
            description = "Check the token and the server and show the plan, without changing anything")
    private boolean dryRun;

    @Override
    public boolean usesHost() {
        return true;
    }

    @Override
    public ExitCode call(Session session) {
        ClusterId cluster = session.namedCluster()
                .orElseThrow(() -> CommandFailed.badConfig("--cluster is required: specify a name such as orders"));
        if (!location.matches("[\\w.-]{1,63}")) {
            throw CommandFailed.badConfig("--location must have 1 to 63 letters, digits, _, - or .");
        }
        if (witness && (dataDirectory != null || bindir != null || restart)) {
            throw CommandFailed.badConfig("a witness has no server: omit --data-directory, --pg-bindir and --restart");
        }
        if (!aliases.stream().allMatch(CertificateHosts::isHost)) {
            throw CommandFailed.badConfig("--aliases must be host names or IP addresses");
        }
        JoinToken join = JoinToken.parse(ByteOrderMark.without(token));
        LocalInstallation.requireRootAndSystemd();
        SetupPlan.exclusively(
                witness ? () -> setUpWitness(session, join, cluster) : () -> setUp(session, join, cluster));
        return ExitCode.SUCCESS;
    }

    private void setUpWitness(Session session, JoinToken join, ClusterId cluster) {
        SetupPlan plan = new SetupPlan(session, WitnessSetup.name(cluster));
        if (plan.isDone(NodeSetup.LAST_STEP)) {
            plan.print();
            return;
        }
        WitnessSetup setup = WitnessSetup.stored(cluster).read().orElseGet(() -> {
            requireAbsent(WitnessSetup.conf(cluster));
            int port = WitnessSetup.freePort();
            return new WitnessSetup(
                    applicant(session, join, cluster, AdmissionRequest.Applicant.WITNESS, port),
                    location,
                    port,
                    checkedServerCa());
        });
        NodeAdmissionClient client =
                new NodeAdmissionClient(session, join, setup.applicant(), WitnessSetup.conf(cluster));
        setup.addSteps(plan, client, LocalInstallation.of(session.environment()));
        plan.print();
        if (dryRun) {
            session.result("dry run: nothing was changed");
            return;
        }
        SetupPlan.remember(WitnessSetup.stored(cluster), setup);
        client.takePlace();
        plan.run();
    }

    private void setUp(Session session, JoinToken join, ClusterId cluster) {
        JoiningNode node = JoiningNode.STORED.read().orElseGet(() -> describeHost(session, join, cluster));
        if (!node.cluster().equals(cluster)
                || session.host()
                        .filter(host -> !host.equals(node.applicant().host()))
                        .isPresent()
                || (dataDirectory != null
                        && !dataDirectory
                                .toAbsolutePath()
                                .normalize()
                                .equals(node.server().data()))) {
            throw CommandFailed.badConfig("this host has joined cluster " + node.cluster() + " as "
                    + node.applicant().host() + " with " + node.server().data()
                    + ": see docs/installation/packages.md to undo that");
        }
        if (new SetupPlan(session, "join").isDone(NodeSetup.LAST_STEP)) {
            session.result("This host is already set up.");
            return;
        }
        NodeSetup setup = new NodeSetup(session, join, node);
        SetupPlan plan = setup.plan(restart);
        plan.print();
        if (dryRun) {
            session.result("dry run: nothing was changed");
            return;
        }
        SetupPlan.remember(JoiningNode.STORED, node);
        if (!setup.takePlace()) {
            session.result("Another host joined first.");
            plan = setup.plan(restart);
            plan.print();
        }
        plan.run();
        if (!node.server().hasKnownUnit()) {
            session.progress("warning: disable any other service that starts the server in "
                    + node.server().data());
        }
    }

    private JoiningNode describeHost(Session session, JoinToken join, ClusterId cluster) {
        requireAbsent(JoiningNode.AGENT_CONF);
        ServerLayout server = ServerLayout.find(dataDirectory, bindir);
        HostCommand.of("id", ServerLayout.USER).run();
        LocalInstallation.requireFreePort(JoiningNode.HTTP_PORT, "the agent");
        LocalInstallation.requireFreePort(JoiningNode.HTTP_PORT + 1, "the agent");
        if (!server.exists()) {
            LocalInstallation.requireFreePort(server.port(), "PostgreSQL");
        }
        String layout = server.describe() + (serverCa == null ? "" : ", and --server-ca");
        return new JoiningNode(
                applicant(session, join, cluster, layout, JoiningNode.HTTP_PORT),
                server,
                location,
                !server.exists(),
                checkedServerCa());
    }

    private AdmissionRequest.Applicant applicant(
            Session session, JoinToken join, ClusterId cluster, String layout, int port) {
        return new AdmissionRequest.Applicant(
                cluster,
                session.host().map(host -> requireOwnName(host, port)).orElseGet(() -> localAddress(join)),
                layout,
                RolePasswords.random(),
                aliases);
    }

    private @Nullable String checkedServerCa() {
        if (serverCa == null) {
            return null;
        }
        var _ = PemFile.certificates(serverCa);
        return serverCa.toAbsolutePath().toString();
    }

    private static void requireAbsent(Path conf) {
        if (Files.exists(conf)) {
            throw CommandFailed.badConfig(
                    conf + " belongs to an existing installation, which this command does not change");
        }
    }

    private static String requireOwnName(String host, int port) {
        if (CertificateHosts.isLoopback(host)) {
            throw CommandFailed.badConfig("--host " + host + " cannot be reached from other hosts");
        }
        LocalInstallation.requireOwnName(host, port);
        return host;
    }

    /// Connecting a UDP socket selects a route without sending anything.
    private static String localAddress(JoinToken join) {
        URI control = ServiceAddresses.parse("failover", "the token's address", join.issuer())
                .all()
                .getFirst();
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(control.getHost(), Math.max(1, control.getPort())));
            if (socket.getLocalAddress().isLoopbackAddress()) {
                throw CommandFailed.badConfig("cannot determine the address of this host: specify it with --host");
            }
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.CONNECTION, "cannot reach the control host " + control.getHost() + ": " + e.getMessage());
        }
    }
}
