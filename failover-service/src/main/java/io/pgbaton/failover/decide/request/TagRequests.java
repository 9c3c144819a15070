package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Handles requests that set or remove the tags of a node.
record TagRequests(Situation situation) {

    Feasibility check(Request.TagNode wish) {
        NodeId node = wish.node();
        if (!situation.isServer(node)) {
            return Feasibility.refused("node " + node + " is not a server of this cluster");
        }
        if (wish.tags().isEmpty() && wish.removed().isEmpty()) {
            return Feasibility.refused("no tag was given; specify name=value or a tag to remove");
        }
        Optional<String> notSet = wish.removed().stream()
                .filter(name -> !situation.orders().tagsOf(node).containsKey(name))
                .findFirst();
        if (notSet.isPresent()) {
            return Feasibility.refused(
                    "tag " + notSet.get() + " was not set by a command; override it, or remove it from agent.conf");
        }
        try {
            NodeTags.validated(commanded(wish));
        } catch (IllegalArgumentException e) {
            return Feasibility.refused(String.valueOf(e.getMessage()));
        }
        if (situation.view().tagsOf(node).mayBeSynchronous()
                && !after(wish).tagsOf(node).mayBeSynchronous()
                && SynchronousSet.isIndispensable(situation, node)) {
            return Feasibility.refused(
                    "strict synchronous mode requires " + situation.name(node) + "; add another standby first");
        }
        return Feasibility.checkPhase(situation.view().phase()).orElse(Feasibility.possible(describe(wish)));
    }

    void execute(DecisionBuilder draft, Request request, Request.TagNode wish) {
        String details = request.asked().by() + " " + describe(wish);
        draft.setPolicy(after(wish).policy());
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.NODE_CHANGED, details));
        draft.emit(EventDraft.of(EventKind.NODE_TAGGED, details)
                .about(wish.node())
                .because(Reason.NODE_CHANGED)
                .forRequest(request.id()));
    }

    private Map<String, String> commanded(Request.TagNode wish) {
        Map<String, String> tags = new TreeMap<>(situation.orders().tagsOf(wish.node()));
        wish.removed().forEach(tags::remove);
        tags.putAll(wish.tags());
        return tags;
    }

    private ClusterView after(Request.TagNode wish) {
        return situation
                .view()
                .with(situation.view().policy().with(situation.orders().tag(wish.node(), commanded(wish))));
    }

    private String describe(Request.TagNode wish) {
        String tags = after(wish).tagsOf(wish.node()).format();
        return "set the tags of " + situation.name(wish.node()) + " to: " + (tags.isEmpty() ? "none" : tags);
    }
}
