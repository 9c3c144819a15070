package io.pgbaton.cli.doctor;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.NodeProfile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Checks the services, Kafka and the clusters through the services' APIs.
final class FleetChecks {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private final Session session;
    private final List<Checkup> results = new ArrayList<>();

    FleetChecks(Session session) {
        this.session = session;
    }

    List<Checkup> run() {
        ready("failover", () -> session.failover().requireReady());
        ready("monitor", () -> session.monitor().requireReady());
        ready("notifier", () -> session.notifier().requireReady());
        attempt("ports", () -> session.cluster().ifPresent(this::ports));
        attempt("Kafka", this::kafka);
        attempt("clusters", this::findings);
        attempt("agent versions", this::versions);
        return results;
    }

    private void ready(String service, Runnable check) {
        results.add(Checkup.of(
                service + " service", "Run `pgbaton doctor` on its host, and allow its port in the firewall", () -> {
                    check.run();
                    return "ready";
                }));
    }

    private void attempt(String subject, Runnable check) {
        try {
            check.run();
        } catch (CommandFailed e) {
            results.add(new Checkup(
                    Checkup.Grade.SKIPPED,
                    subject,
                    e.line(),
                    e.exitCode() == ExitCode.CONNECTION
                            ? "Restore the service first"
                            : "Run this command on the control host, or provide an access token"));
        }
    }

    private void kafka() {
        FailoverClient.KafkaReport report = session.failover().requiredKafkaReport();
        report.problems()
                .forEach(text ->
                        results.add(Checkup.problem("Kafka", text, "See docs/troubleshooting/kafka-outage.md")));
        report.warnings()
                .forEach(text -> results.add(
                        new Checkup(Checkup.Grade.WARNING, "Kafka", text, "See docs/installation/kafka.md")));
        if (report.problems().isEmpty()) {
            results.add(Checkup.ok("Kafka", "the topics are usable"));
        }
    }

    /// The monitor checks clocks, PostgreSQL settings and replication continuously.
    private void findings() {
        List<MonitorClient.ListedFinding> open = session.monitor().findings(session.cluster());
        open.forEach(finding -> results.add(new Checkup(
                finding.severity().compareTo(Severity.WARNING) < 0 ? Checkup.Grade.WARNING : Checkup.Grade.PROBLEM,
                finding.cluster() + " " + finding.finding(),
                finding.details(),
                Objects.requireNonNullElse(finding.advice(), "See docs/reference/findings.md"))));
        if (open.isEmpty()) {
            results.add(Checkup.ok("clusters", "no finding about clocks, PostgreSQL settings or replication is open"));
        }
    }

    private void versions() {
        MonitorClient monitor = session.monitor();
        List<String> others = session.cluster().map(monitor::only).orElseGet(monitor::fleet).all().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(node -> node.profile().software().agent())
                .filter(version -> !version.equals(BuildVersion.text()))
                .distinct()
                .sorted()
                .toList();
        results.add(
                others.isEmpty()
                        ? Checkup.ok("agent versions", "all match this host")
                        : new Checkup(
                                Checkup.Grade.WARNING,
                                "agent versions",
                                "some agents run " + String.join(", ", others),
                                "Find them with `pgbaton cluster show`, and follow docs/operations/upgrades.md"));
    }

    private void ports(ClusterId cluster) {
        for (NodeStatus node : session.monitor().cluster(cluster).nodes()) {
            NodeProfile.Address address = node.profile().address();
            URI peer = URI.create(address.forPeers());
            connect("agent of " + node.profile().name(), String.valueOf(peer.getHost()), peer.getPort());
            Map<String, String> keywords = address.keywords();
            String host = keywords.getOrDefault("hostaddr", keywords.get("host"));
            String port = keywords.getOrDefault("port", "");
            if (node.profile().kind() == NodeProfile.Kind.SERVER && host != null) {
                connect(
                        "PostgreSQL of " + node.profile().name(),
                        host,
                        port.matches("\\d{1,5}") ? Integer.parseInt(port) : 5432);
            }
        }
    }

    private void connect(String subject, String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
            results.add(Checkup.ok(subject, "port " + port + " is reachable"));
        } catch (IOException | IllegalArgumentException e) {
            results.add(Checkup.problem(
                    subject,
                    host + " port " + port + ": " + e.getMessage(),
                    "Start the node's agent, and allow the port in the firewall"));
        }
    }
}
