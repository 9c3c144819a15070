package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.SecondAgent;
import java.util.Optional;

/// Emits one event for each agent whose reports are ignored: a duplicate node ID, a duplicate node name, or a
/// server with a different system identifier.
public final class RefusedAgents {

    private final Situation situation;
    private final DecisionBuilder draft;

    public RefusedAgents(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public void check() {
        situation.evidence().nodes().forEach(node -> {
            checkDuplicateId(node);
            checkSystemId(node);
            checkDuplicateName(node);
        });
    }

    /// A node cannot join with, or be renamed to, the name of another member.
    private void checkDuplicateName(NodeEvidence node) {
        Milestone emitted = Milestone.of(Milestone.Kind.DUPLICATE_NAME, node.node());
        Optional<ClusterView.Member> sameName = node.described()
                .flatMap(profile -> situation.view().members().stream()
                        .filter(other -> !other.node().equals(node.node()))
                        .filter(other -> NodeName.same(other.profile().name(), profile.name()))
                        .findFirst());
        if (sameName.isPresent() && !situation.isMarked(emitted)) {
            refuse(
                    node,
                    Reason.DUPLICATE_NODE,
                    "namesake of " + sameName.get().node() + bootSuffix(node),
                    "Node " + node.node() + " uses the name "
                            + sameName.get().profile().name() + ", which belongs to node "
                            + sameName.get().node() + ". Give it a unique node_name.");
            draft.mark(emitted);
        } else if (sameName.isEmpty() && situation.isMarked(emitted)) {
            draft.clear(emitted);
        }
    }

    private void checkDuplicateId(NodeEvidence node) {
        Milestone emitted = Milestone.of(Milestone.Kind.DUPLICATED, node.node());
        // an old description that is read again does not prove that the agent is running
        Optional<SecondAgent> secondAgent =
                node.activeSecondAgent(situation.moment()).filter(second -> second.heartbeat() != null);
        boolean duplicate = secondAgent.isPresent() || node.isDuplicate(situation.moment());
        if (duplicate && !situation.isMarked(emitted)) {
            refuse(
                    node,
                    Reason.DUPLICATE_NODE,
                    "second agent "
                            + secondAgent.map(RefusedAgents::installationOf).orElseGet(() -> bootSuffix(node)),
                    secondAgent
                            .map(second -> describeSecondAgent(node, second))
                            .orElse("Two agents use node ID " + node.node() + ". Stop the incorrect one."));
            draft.mark(emitted);
        } else if (!duplicate && situation.isMarked(emitted)) {
            draft.clear(emitted);
        }
    }

    private String describeSecondAgent(NodeEvidence node, SecondAgent secondAgent) {
        String where = secondAgent
                .profile()
                .map(profile -> " at " + profile.address().url())
                .orElse("");
        String registered = situation
                .view()
                .member(node.node())
                .map(member -> " (" + member.profile().address().url() + ")")
                .orElse("");
        return "A second agent" + where + " uses node ID " + node.node() + " of "
                + situation.name(node.node()) + registered
                + " and is ignored. Stop it, or give it a unique node_id.";
    }

    private void checkSystemId(NodeEvidence node) {
        SystemId expected = situation.view().reign().systemId();
        Optional<SystemId> reported = node.systemId();
        if (expected == null || reported.isEmpty()) {
            return;
        }
        Milestone emitted = Milestone.of(Milestone.Kind.MISMATCHED, node.node());
        boolean differs = !reported.get().equals(expected);
        if (differs && !situation.isMarked(emitted)) {
            refuse(
                    node,
                    Reason.SYSTEM_ID_MISMATCH,
                    "system " + reported.get() + bootSuffix(node),
                    situation.name(node.node()) + " has a data directory with system identifier " + reported.get()
                            + ", but the cluster's is " + expected + ". Clone the node or correct its configuration."
                            + " If you upgraded it with pg_upgrade, run `pgbaton primary register --force` instead.");
            draft.mark(emitted);
        } else if (!differs && situation.isMarked(emitted)) {
            draft.clear(emitted);
        }
    }

    /// Identifies the agent across restarts.
    private static String installationOf(SecondAgent secondAgent) {
        String boot = Optional.ofNullable(secondAgent.heartbeat())
                .map(heartbeat -> heartbeat.beat().boot())
                .orElse("");
        return Boot.of(boot).map(Boot::installation).orElse(boot);
    }

    private static String bootSuffix(NodeEvidence node) {
        return node.heartbeat().map(heartbeat -> " " + heartbeat.beat().boot()).orElse("");
    }

    /// `occurrence` distinguishes one refused agent from the next, because the view version may not change for
    /// months.
    private void refuse(NodeEvidence node, Reason reason, String occurrence, String details) {
        draft.emit(EventDraft.of(EventKind.AGENT_REFUSED, details)
                .failed()
                .about(node.node())
                .because(reason)
                .withOccurrence(occurrence));
    }
}
