package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.MUST;
import static io.pgbaton.contracts.adopt.Finding.Level.SHOULD;
import static io.pgbaton.contracts.adopt.Finding.fine;

import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Compares repmgr's registrations with the actual state of the cluster. Only a healthy cluster can be adopted.
final class ClusterRules {

    private final AdoptionFacts facts;
    private final List<Finding> findings = new ArrayList<>();

    ClusterRules(AdoptionFacts facts) {
        this.facts = facts;
    }

    List<Finding> all() {
        registration();
        primaries();
        facts.nodes().forEach(this::node);
        stream();
        election();
        return findings;
    }

    private void registration() {
        if (facts.self().isPresent()) {
            return;
        }
        must(
                "repmgr.nodes",
                "no node " + facts.conf().nodeId(),
                "only nodes that are registered with repmgr can be adopted",
                "repmgr -f " + facts.conf().file() + " standby register");
    }

    private void primaries() {
        List<String> names = facts.nodes().stream()
                .map(AdoptionFacts.Node::registered)
                .filter(node -> node.active() && node.type() == Survey.Kind.PRIMARY)
                .map(Survey.Registered::name)
                .toList();
        if (names.size() != 1) {
            must(
                    "primary in repmgr.nodes",
                    names.isEmpty() ? "none" : String.join(", ", names),
                    "the cluster must have exactly one primary",
                    "run repmgr primary register -F on the primary");
        }
    }

    private void node(AdoptionFacts.Node node) {
        Survey.Registered registered = node.registered();
        String subject = "node " + registered.id() + " (" + registered.name() + ")";
        Survey.Found found = registered.found();
        if (!registered.active()) {
            should(
                    subject,
                    "inactive",
                    "the node will not be adopted",
                    "rejoin it with repmgr, or run repmgr standby unregister");
        } else if (found == null) {
            must(
                    subject,
                    "unreachable",
                    "cannot connect from this host with its conninfo in repmgr.nodes: " + node.problem(),
                    "start the node, fix its conninfo or pg_hba.conf, or unregister it");
        } else if (found.as() != actual(registered.type())) {
            must(
                    subject,
                    "registered as " + label(registered.type()) + ", running as " + label(found.as()),
                    "two servers may be accepting writes, or the primary is unknown",
                    "resolve this with repmgr first");
        } else {
            healthy(registered, found, subject);
        }
    }

    /// A repmgr witness has its own writable server.
    private static Survey.Kind actual(Survey.Kind registered) {
        return registered == Survey.Kind.WITNESS ? Survey.Kind.PRIMARY : registered;
    }

    private void healthy(Survey.Registered registered, Survey.Found found, String subject) {
        String daemon = ", repmgrd " + found.repmgrd();
        findings.add(
                registered.hasServer()
                        ? Finding.fine(subject, label(registered.type()) + daemon, "running as registered")
                        : Finding.fine(
                                subject,
                                "witness" + daemon,
                                "becomes a witness without a server; its database is not needed"));
    }

    private void stream() {
        AdoptionFacts.Server server = facts.server();
        if (!facts.isWitness() && server.standby() && !server.streaming().receives()) {
            must(
                    "pg_stat_wal_receiver",
                    "not streaming",
                    "this standby is not receiving WAL from its upstream",
                    "run repmgr standby follow, or check the server log");
        }
        facts.self()
                .map(AdoptionFacts.Node::registered)
                .flatMap(this::cascade)
                .ifPresent(upstream -> findings.add(Finding.fine(
                        "upstream_node_id", upstream.toString(), "cascading replication is preserved in agent.conf")));
    }

    private Optional<NodeId> cascade(Survey.Registered self) {
        return SettingsTranslator.cascade(self, facts.nodes());
    }

    private void election() {
        if (facts.isWitness()) {
            return;
        }
        String failover = facts.conf().get("failover").orElse("");
        if (failover.isEmpty()) {
            should(
                    "failover",
                    "not set",
                    "repmgr defaults to manual, so this node will never be promoted automatically",
                    "set failover=automatic in repmgr.conf");
        } else if (failover.equals("manual")) {
            findings.add(fine("failover", failover, "preserved: this node is never promoted automatically"));
        }
        facts.self().ifPresent(this::differences);
    }

    private void differences(AdoptionFacts.Node self) {
        differs("priority", Integer.toString(self.priority()), "100");
        differs("location", self.location(), "default");
    }

    private void differs(String name, String registered, String defaultValue) {
        String configured = facts.conf().get(name).orElse(defaultValue);
        if (!configured.equals(registered)) {
            should(
                    name,
                    configured,
                    "repmgr.nodes has " + registered + ", but the value from repmgr.conf will be used",
                    "set " + name + "='" + registered + "' in repmgr.conf to keep the registered value");
        }
    }

    private static String label(Survey.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private void must(String subject, String value, String reason, String change) {
        findings.add(new Finding(MUST, subject, value, reason, change, false));
    }

    private void should(String subject, String value, String reason, String change) {
        findings.add(new Finding(SHOULD, subject, value, reason, change, false));
    }
}
