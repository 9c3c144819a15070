package io.pgbaton.assessment;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Judges whether each server could restart or serve as the primary (rule P7). Elections, predictions, dry runs and
/// findings all use this judgment.
///
/// @param descriptions returns the latest description of a node that is reporting
public record FitnessAssessment(ClusterView view, Function<NodeId, Optional<NodeDescribed>> descriptions) {

    /// Returns what the node's agent and its peers have found, most serious first.
    public List<Defect> defects(NodeId node) {
        List<Defect> defects = new ArrayList<>();
        for (ClusterView.Member reporter : view.members()) {
            for (Defect defect : reportedBy(reporter.node())) {
                if (defect.peer() == null
                        ? reporter.node().equals(node)
                        : node.equals(defect.peer()) && !isExplainedByOutage(node, defect)) {
                    defects.add(isShared(node, defect) ? defect.asWarning() : defect);
                }
            }
        }
        shortage(node).ifPresent(defects::add);
        defects.sort(Comparator.comparing(Defect::impact).reversed());
        return defects;
    }

    /// A server that is down rejects every peer, and is reported as down. Another client can still use its name.
    private boolean isExplainedByOutage(NodeId node, Defect defect) {
        return readiness(node).isEmpty() && !defect.check().equals(Defect.FOREIGN_SENDER);
    }

    /// A promotion makes nothing worse if the primary already has the same defect.
    private boolean isShared(NodeId node, Defect defect) {
        return defect.peer() == null
                && defect.impact() != Defect.Impact.RESTART
                && view.primary()
                        .filter(primary ->
                                !primary.equals(node) && reportedBy(primary).contains(defect))
                        .isPresent();
    }

    /// Returns the most serious defect that makes the node unfit to be the primary.
    public Optional<Defect> worst(NodeId node) {
        return defects(node).stream().filter(defect -> !defect.isWarning()).findFirst();
    }

    public Optional<String> obstacleToPromotion(NodeId node) {
        return worst(node).map(defect -> defect.describe(view.nameOf(node)));
    }

    public Optional<String> obstacleToStart(NodeId node) {
        return describe(node, defect -> defect.impact() == Defect.Impact.RESTART)
                .findFirst();
    }

    /// A restart also ends the streams of the node, which need a new login.
    public Optional<String> obstacleToRestart(NodeId node) {
        return obstacleToStart(node)
                .or(() -> view.members().stream()
                        .filter(member -> member.node().equals(node) || node.equals(member.upstream()))
                        .flatMap(member -> Optional.ofNullable(member.upstream()).stream()
                                .flatMap(upstream -> describe(
                                        upstream,
                                        defect -> defect.peer() != null
                                                && reportedBy(member.node()).contains(defect))))
                        .findFirst());
    }

    public Stream<String> describe(NodeId node, Predicate<Defect> selected) {
        return defects(node).stream().filter(selected).map(defect -> defect.describe(view.nameOf(node)));
    }

    /// Finds a standby that lacks the WAL senders or slots for the nodes that would follow it.
    public Optional<Defect> shortage(NodeId node) {
        Readiness.Spare spare = readiness(node).map(Readiness::spare).orElse(null);
        if (spare == null
                || Math.min(spare.walSenders(), spare.slots()) >= view.members().size()
                || view.isPrimary(node)
                || view.member(node)
                        .filter(member -> member.profile().election().priority() > 0)
                        .isEmpty()) {
            return Optional.empty();
        }
        long followers = view.members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER
                        && !member.node().equals(node))
                .filter(member -> view.isPrimary(member.node())
                        || (member.upstream() != null && view.isPrimary(member.upstream())))
                .count();
        return shortage(spare.walSenders(), followers, "WAL senders", "max_wal_senders")
                .or(() -> shortage(spare.slots(), followers, "replication slots", "max_replication_slots"));
    }

    private static Optional<Defect> shortage(int free, long followers, String resource, String setting) {
        return free >= followers
                ? Optional.empty()
                : Optional.of(Defect.of(
                        setting,
                        Defect.Impact.DUTIES,
                        "has " + free + " free " + resource + " for " + followers + " standbys",
                        "increase " + setting));
    }

    /// Finds a server whose replay would stop because `next` has a higher limit. The current primary restarts in the
    /// change, and the standbys do so only in a `rolling` restart.
    public Optional<String> stalledBy(NodeId next, boolean rolling) {
        for (String name : Fitness.LIMITS) {
            long needed = limit(next, name, rolling).orElse(0L);
            for (ClusterView.Member other : view.members()) {
                Optional<Long> lower = limit(other.node(), name, rolling).filter(value -> value < needed);
                if (lower.isPresent()
                        && activeLimit(view.primary().orElse(next), name).orElse(0L) < needed) {
                    return Optional.of(
                            other.profile().name() + " would stop replaying WAL, because " + name + " is " + lower.get()
                                    + " there and would be " + needed
                                    + " on the primary; set the value on all nodes and run `pgbaton cluster restart --pending`");
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Long> limit(NodeId node, String name, boolean rolling) {
        return fitness(node)
                .filter(_ -> rolling || view.isPrimary(node))
                .map(fitness -> fitness.nextLimits().get(name))
                .or(() -> activeLimit(node, name));
    }

    private Optional<Long> activeLimit(NodeId node, String name) {
        return vitals(node)
                .map(vitals -> vitals.settings().get(name))
                .filter(value -> value.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }

    /// Names the logical slots of the primary that `node` has no usable copy of.
    public Optional<String> lostSlots(NodeId node) {
        List<String> lost = view.primary().flatMap(this::vitals).stream()
                .flatMap(primary ->
                        vitals(node).map(primary::logicalSlotsMissingOn).orElse(primary.logicalSlots()).stream())
                .map(ServerVitals.LogicalSlot::name)
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(view.nameOf(node)
                        + " has no usable copy of these logical replication slots, which are lost if it is promoted: "
                        + String.join(", ", lost));
    }

    public Optional<String> emptiedTables() {
        return view.primary()
                .flatMap(this::vitals)
                .map(ServerVitals::unloggedRelations)
                .map(_ -> "the primary has unlogged tables, which are emptied");
    }

    /// Lists everything that is wrong with the promotion of `node`, whether or not it prevents a planned one.
    public Stream<String> warnings(NodeId node) {
        return Stream.concat(describe(node, _ -> true), lostSlots(node).stream());
    }

    private List<Defect> reportedBy(NodeId node) {
        return fitness(node).map(Fitness::defects).orElse(List.of());
    }

    private Optional<Fitness> fitness(NodeId node) {
        return descriptions.apply(node).map(NodeDescribed::fitness);
    }

    private Optional<Readiness> readiness(NodeId node) {
        return descriptions.apply(node).map(NodeDescribed::readiness);
    }

    private Optional<ServerVitals> vitals(NodeId node) {
        return readiness(node).map(Readiness::vitals);
    }
}
