package io.pgbaton.cli.adopt;

import io.pgbaton.cli.security.PostgresTls;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.credentials.CredentialsDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The remaining migration steps for the operator, in order.
final class NextSteps {

    /// `systemctl mask` fails for a unit file in `/etc/systemd/system`. A false condition works anywhere.
    private static final String BLOCK_PATRONI = "printf '[Unit]\\nConditionPathExists=!/\\n'"
            + " | install -Dm644 /dev/stdin /etc/systemd/system/patroni.service.d/10-pgbaton.conf"
            + " && systemctl daemon-reload";

    private static final String FINISH_OPTIONS = " --failover-url URL --credentials DIR --token-file FILE";

    private NextSteps() {}

    /// Returns the steps that follow writing agent.conf.
    static List<String> afterWriting(Survey survey, AgentConfText conf) {
        AgentConfText.Deployment place = conf.deployment();
        AgentSecurity proof = place.security();
        List<String> steps = new ArrayList<>();
        if (proof.credentials().isEmpty() && proof.secret().isEmpty() && !place.isLoopback()) {
            steps.add("Set the same cluster secret on every node (--secret-file FILE --force). Without one,"
                    + " a Kafka outage stops the primary");
        }
        String others = survey.nodes().stream()
                .filter(node -> node.active() && !node.id().equals(survey.node()))
                .map(Survey.Registered::name)
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            steps.add("Run pgbaton adopt on " + others + ", if you have not done so");
        }
        if (conf.requiresServerCertificates()) {
            steps.add(
                    "Configure every PostgreSQL server with its node's certificate, or standbys cannot follow a new primary."
                            + " Add these lines to postgresql.conf, then run SELECT pg_reload_conf()"
                            + settings(proof));
        }
        steps.add("On every node, disable PostgreSQL's own service without stopping it:"
                + " systemctl disable postgresql");
        steps.add("Stop repmgrd on every node" + running(survey)
                + "; there is no automatic failover until the last step");
        steps.add("Start the agents, the one on "
                + survey.primary().map(Survey.Registered::name).orElse("the primary")
                + " first: systemctl enable --now pgbaton-agent");
        steps.add("Run once, on any node: pgbaton adopt --finish -f " + place.source() + " --cluster " + place.cluster()
                + FINISH_OPTIONS);
        return steps;
    }

    private static String settings(AgentSecurity proof) {
        return proof.credentials().stream()
                .flatMap(folder -> new PostgresTls(new CredentialsDirectory(folder), List.of()).settings().stream())
                .map(line -> "\n     " + line)
                .collect(Collectors.joining());
    }

    private static String running(Survey survey) {
        String names = survey.withDaemon().stream()
                .map(node -> node.name() + " (pid "
                        + (node.found() == null ? "?" : node.found().repmgrd().pid()) + ")")
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? " (none is running)" : ": " + names;
    }

    static List<String> afterFinishing(String cluster) {
        return List.of(
                "Check the result with pgbaton cluster show " + cluster + " and pgbaton cluster what-if " + cluster,
                "Prevent repmgrd from starting again: run systemctl disable repmgrd, or remove the package",
                "At the next planned restart, remove repmgr from shared_preload_libraries, then run DROP"
                        + " EXTENSION repmgr in its database");
    }

    static List<String> fromPatroni(AdoptedNode node) {
        return List.of(
                "Run pgbaton adopt on every other node, if you have not done so",
                "Reconfigure any program that reads Patroni's keys in the DCS, such as vip-manager or confd",
                "Run once: patronictl -c " + node.source()
                        + " pause --wait; there is no automatic failover until the last step",
                "On every node: systemctl enable --now pgbaton-agent",
                "On every node, once its agent logs that it is waiting for health_listen: systemctl disable --now patroni",
                "Run once, on any node: pgbaton adopt --finish --output "
                        + node.agent().file() + FINISH_OPTIONS);
    }

    static List<String> afterPatroni(String cluster) {
        return List.of(
                afterFinishing(cluster).getFirst(),
                "Review the settings with pgbaton cluster policy show " + cluster,
                "Prevent Patroni from starting again. On every node: " + BLOCK_PATRONI);
    }
}
