package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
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
        if (!areValid(wish.labels())) {
            return Feasibility.refused("labels must be " + Labels.RULE);
        }
        Optional<String> notSet = wish.removed().stream()
                .filter(name -> !situation.orders().labels().containsKey(name))
                .findFirst();
        if (notSet.isPresent()) {
            boolean configured = situation.view().labels().containsKey(notSet.get());
            return Feasibility.refused("label " + notSet.get() + " was not set by a command"
                    + (configured ? "; it is set in the nodes' agent.conf" : ""));
        }
        Map<String, String> all = after(wish).labels();
        return areValid(labelsAfter(wish)) && areValid(all)
                ? Feasibility.possible("set the cluster's labels to: " + format(all))
                : Feasibility.refused("a cluster can have at most 16 labels; remove some first");
    }

    void execute(DecisionBuilder draft, Request request, Request.LabelCluster wish) {
        ClusterView labeled = after(wish);
        String details = request.asked().by() + " set the cluster's labels to: " + format(labeled.labels());
        draft.setPolicy(labeled.policy());
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.LABELLED, details));
        draft.emit(EventDraft.of(EventKind.CLUSTER_LABELLED, details)
                .because(Reason.LABELLED)
                .forRequest(request.id()));
    }

    /// Returns the labels set by commands after this request.
    private Map<String, String> labelsAfter(Request.LabelCluster wish) {
        Map<String, String> labelsAfter = new TreeMap<>(situation.orders().labels());
        wish.removed().forEach(labelsAfter::remove);
        labelsAfter.putAll(wish.labels());
        return labelsAfter;
    }

    private ClusterView after(Request.LabelCluster wish) {
        ClusterView view = situation.view();
        ClusterPolicy policy = view.policy().with(situation.orders().label(labelsAfter(wish)));
        return new ClusterView(view.cluster(), view.version(), view.reign(), view.phase(), view.members(), policy);
    }

    private static boolean areValid(Map<String, String> labels) {
        return Labels.of(labels).size() == labels.size();
    }

    private static String format(Map<String, String> labels) {
        return labels.isEmpty()
                ? "none"
                : labels.entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(", "));
    }
}
