package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Handles requests that set or remove cluster labels. These labels are stored in the view and override the labels
/// in the nodes' configuration.
record LabelRequests(Situation situation) {

    Feasibility check(Request.LabelCluster wish) {
        if (situation.view().phase() instanceof Phase.Unregistered) {
            return Feasibility.refused("the cluster has no primary yet; register one first");
        }
        if (wish.labels().isEmpty() && wish.removed().isEmpty()) {
            return Feasibility.refused("no label was given; specify name=value or a label to remove");
        }
        if (!areLabels(wish.labels())) {
            return Feasibility.refused("labels must be " + Labels.RULE);
        }
        Optional<String> foreign = wish.removed().stream()
                .filter(name -> !situation.orders().labels().containsKey(name))
                .findFirst();
        if (foreign.isPresent()) {
            boolean configured = situation.view().labels().containsKey(foreign.get());
            return Feasibility.refused("label " + foreign.get() + " was not set by a command"
                    + (configured ? "; it is set in the nodes' agent.conf" : ""));
        }
        Map<String, String> all = after(wish).labels();
        return areLabels(set(wish)) && areLabels(all)
                ? Feasibility.possible("set the cluster's labels to: " + written(all))
                : Feasibility.refused("a cluster can have at most 16 labels; remove some first");
    }

    void takeUp(DecisionBuilder draft, Request request, Request.LabelCluster wish) {
        ClusterView labelled = after(wish);
        String details = request.asked().by() + " set the cluster's labels to: " + written(labelled.labels());
        draft.bind(labelled.policy());
        draft.phase(situation.view().phase(), new DecisionBuilder.Why(Reason.LABELLED, details));
        draft.tell(EventDraft.of(EventKind.CLUSTER_LABELLED, details)
                .because(Reason.LABELLED)
                .answering(request.id()));
    }

    /// Returns the labels set by commands after this request.
    private Map<String, String> set(Request.LabelCluster wish) {
        Map<String, String> set = new TreeMap<>(situation.orders().labels());
        wish.removed().forEach(set::remove);
        set.putAll(wish.labels());
        return set;
    }

    private ClusterView after(Request.LabelCluster wish) {
        ClusterView view = situation.view();
        ClusterPolicy policy = view.policy().with(situation.orders().label(set(wish)));
        return new ClusterView(view.cluster(), view.version(), view.reign(), view.phase(), view.members(), policy);
    }

    private static boolean areLabels(Map<String, String> said) {
        return Labels.of(said).size() == said.size();
    }

    private static String written(Map<String, String> labels) {
        return labels.isEmpty()
                ? "none"
                : labels.entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(", "));
    }
}
