package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ViewOffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The copies of a cluster's view that exist while the decision log has none (rule O6): the agents' offers, and the
/// view that this service had read before it reopened the decision log.
public record StoredViews(
        Map<NodeId, Offer> offers, @Nullable ClusterView recalled) {

    public static final StoredViews NONE = new StoredViews(Map.of(), null);
    private static final Comparator<ClusterView> OLDEST_FIRST = Comparator.comparing(ClusterView::term)
            .thenComparingLong(ClusterView::version)
            .thenComparing(view -> view.reign().timeline() != null);

    public StoredViews {
        offers = Collections.unmodifiableMap(new TreeMap<>(offers));
    }

    /// `boot` identifies the sender. `byLeaseHolder` is true when the view's primary offered it while it held its
    /// lease.
    public record Offer(ClusterView view, String boot, boolean byLeaseHolder) {}

    /// Ignores a view of another cluster, and one under which the sender is not its node's agent (rule D2).
    StoredViews with(ViewOffer offer) {
        if (!(JsonCodec.read(offer.view().getBytes(StandardCharsets.UTF_8), ClusterView.class)
                        instanceof JsonCodec.Known<ClusterView>(ClusterView view))
                || !view.cluster().equals(offer.cluster())
                || view.version() <= 0
                || view.primary().isEmpty()
                || !view.admits(offer.node(), offer.boot())) {
            return this;
        }
        Offer earlier = offers.get(offer.node());
        if (earlier != null && OLDEST_FIRST.compare(view, earlier.view()) < 0) {
            return this; // a replaced agent must not hide the offer of its successor
        }
        Map<NodeId, Offer> more = new TreeMap<>(offers);
        more.put(offer.node(), new Offer(view, offer.boot(), offer.leaseHeld() && view.isPrimary(offer.node())));
        return new StoredViews(more, recalled);
    }

    /// Keeps an offer despite the `current` view if it is a provisional view of a later term, from a member (rule T3).
    public StoredViews withProvisional(ViewOffer offer, ClusterView current) {
        StoredViews more = with(offer);
        Offer added = more.offers.get(offer.node());
        return added != null
                        && added.view().policy().provisional() != null
                        && added.view().term().isAbove(current.term())
                        && Objects.equals(
                                added.view().reign().systemId(), current.reign().systemId())
                        && current.member(offer.node()).isPresent()
                        && current.admits(offer.node(), offer.boot())
                ? more
                : this;
    }

    /// Whether the agent that `view` registers for `node` has sent an offer.
    public boolean hasOffer(ClusterView view, NodeId node) {
        Offer offer = offers.get(node);
        return offer != null && view.admits(node, offer.boot());
    }

    public StoredViews recalling(ClusterView view) {
        return view.wasRemoved() ? this : new StoredViews(offers, view);
    }

    public Optional<ClusterView> newest() {
        return Stream.concat(offers.values().stream().map(Offer::view), Stream.ofNullable(recalled))
                .max(OLDEST_FIRST);
    }
}
