package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.decision.Decision.Tail;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.contracts.text.Traceparent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The failover service's stored state of one cluster. `version` increases by one with each change. A null `policy`
/// means [ClusterPolicy#NONE]. `traceparent` ([Traceparent]) is the trace of the current or most recent primary
/// change; it is null in views written by older versions.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterView(
        ClusterId cluster,
        long version,
        Reign reign,
        Phase phase,
        List<Member> members,
        @Nullable ClusterPolicy policy,
        @Nullable String traceparent) {

    @JsonCreator
    public ClusterView {
        members = members == null ? List.of() : List.copyOf(members);
        policy = policy == null ? ClusterPolicy.NONE : policy;
        traceparent = Traceparent.parse(traceparent).map(Traceparent::toString).orElse(null);
    }

    public ClusterView(
            ClusterId cluster,
            long version,
            Reign reign,
            Phase phase,
            List<Member> members,
            @Nullable ClusterPolicy policy) {
        this(cluster, version, reign, phase, members, policy, null);
    }

    public ClusterView(ClusterId cluster, long version, Reign reign, Phase phase, List<Member> members) {
        this(cluster, version, reign, phase, members, ClusterPolicy.NONE);
    }

    @Override
    public ClusterPolicy policy() {
        return policy == null ? ClusterPolicy.NONE : policy;
    }

    /// The primary and its term. `primary` is null until one is registered, and `systemId` is that of the
    /// registered primary. `timeline` is the timeline that the primary created, once it has reported it. `opened`
    /// records which term created each timeline, oldest first (rule R4), because timeline numbers are not unique.
    /// `before` is the previous primary, kept until this one is seen running, because several candidates can fail
    /// in a row. `tail` is the WAL that this primary copies before its promotion (rule F5a), kept for as long.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Reign(
            Term term,
            @Nullable NodeId primary,
            @Nullable SystemId systemId,
            @Nullable Timeline timeline,
            List<Opened> opened,
            @Nullable Held before,
            @Nullable Tail tail) {

        public static final Reign NONE = new Reign(Term.NONE, null, null, null);

        /// A node that missed more failovers than this would not be rewound anyway.
        public static final int MOST_OPENED = 64;

        @JsonCreator
        public Reign {
            opened = opened == null ? List.of() : List.copyOf(opened);
            opened = opened.subList(Math.max(0, opened.size() - MOST_OPENED), opened.size());
        }

        public Reign(
                Term term,
                @Nullable NodeId primary,
                @Nullable SystemId systemId,
                @Nullable Timeline timeline,
                List<Opened> opened,
                @Nullable Held before) {
            this(term, primary, systemId, timeline, opened, before, null);
        }

        public Reign(Term term, @Nullable NodeId primary, @Nullable SystemId systemId, @Nullable Timeline timeline) {
            this(term, primary, systemId, timeline, List.of(), null);
        }

        /// Completes this record with the system identifier and timeline from the new primary's heartbeat.
        public Reign confirmedBy(Heartbeat heartbeat) {
            Heartbeat.Wal wal = heartbeat.server().wal();
            Timeline current = wal == null ? timeline : wal.timeline();
            return new Reign(
                    term,
                    heartbeat.node(),
                    systemId == null ? heartbeat.server().systemId() : systemId,
                    current,
                    openedWith(current),
                    current == null ? before : null);
        }

        /// Drops the timelines that other terms opened with this number or a higher one (rule R4). A reaffirmed primary
        /// keeps its timeline and opens none (rule F10).
        private List<Opened> openedWith(@Nullable Timeline current) {
            return current == null || current.equals(timeline)
                    ? opened
                    : Stream.concat(
                                    opened.stream()
                                            .filter(entry -> entry.timeline().compareTo(current) < 0),
                                    Stream.of(new Opened(current, term)))
                            .toList();
        }

        /// Returns the node that, once fenced, has all WAL written so far: this primary if it was seen running,
        /// otherwise the previous one. Empty before the first primary.
        public Optional<Held> held() {
            return timeline == null || primary == null
                    ? Optional.ofNullable(before)
                    : Optional.of(new Held(primary, term));
        }
    }

    /// A former or current primary, and the last term in which it was seen as primary.
    public record Held(NodeId node, Term term) {}

    /// A timeline and the term whose promotion created it.
    public record Opened(Timeline timeline, Term term) {}

    /// A registered node. An `electable` node has reported in the view's term (rule M2) and may be promoted.
    /// `upstream` is the node that it should stream from; it is null for the primary and for nodes that should not
    /// stream.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Member(
            NodeId node,
            NodeProfile profile,
            boolean electable,
            @Nullable NodeId upstream) {}

    public static ClusterView empty(ClusterId cluster) {
        return new ClusterView(cluster, 0, Reign.NONE, new Phase.Unregistered(), List.of());
    }

    /// Whether an operator removed this cluster, and no primary has been registered since (rule C2).
    public boolean wasRemoved() {
        return version > 0 && phase instanceof Phase.Unregistered;
    }

    /// Returns the same version with another policy.
    public ClusterView with(ClusterPolicy other) {
        return new ClusterView(cluster, version, reign, phase, members, other, traceparent);
    }

    public List<Member> servers() {
        return members.stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .toList();
    }

    public Term term() {
        return reign.term();
    }

    public Optional<NodeId> primary() {
        return Optional.ofNullable(reign.primary());
    }

    public boolean isPrimary(NodeId node) {
        return node.equals(reign.primary());
    }

    public Optional<Member> member(NodeId node) {
        for (Member member : members) {
            if (member.node().equals(node)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    /// Whether reports from the agent incarnation `boot` are accepted for `node` (rule D2), which requires that no
    /// other installation is registered for it. A `boot` without an installation comes from an older agent and is
    /// accepted, so that rolling back an upgrade does not exclude the node.
    public boolean admits(NodeId node, String boot) {
        String current =
                member(node).map(Member::profile).map(NodeProfile::installation).orElse(null);
        return current == null
                || (boot.startsWith(current) && boot.startsWith("/", current.length()))
                || Boot.of(boot)
                        .map(Boot::installation)
                        .filter(reporting -> !reporting.equals(current))
                        .isEmpty();
    }

    /// Returns the merged labels of all nodes. Labels set by command take precedence, followed by the primary's.
    public Map<String, String> labels() {
        List<Map<String, String>> labelSets = new ArrayList<>();
        members.forEach(member -> {
            if (!isPrimary(member.node())) {
                labelSets.add(member.profile().labels());
            }
        });
        primary()
                .flatMap(this::member)
                .ifPresent(first -> labelSets.add(first.profile().labels()));
        labelSets.add(policy().standingOrders().labels());
        return Labels.merged(labelSets);
    }

    public NodeTags tagsOf(NodeId node) {
        return new NodeTags(member(node).map(member -> member.profile().tags()).orElse(Map.of()))
                .overriddenBy(policy().standingOrders().tagsOf(node));
    }

    /// Whether `node` is the node of the standby site from which the others stream (rule P5).
    public boolean leadsStandbySite(NodeId node) {
        return isAtStandbySite(node)
                && members.stream()
                        .filter(member ->
                                isAtStandbySite(member.node()) && Objects.equals(member.upstream(), reign.primary()))
                        .filter(member -> member.profile().election().priority() > 0)
                        .min(leaderPreference())
                        .filter(member -> member.node().equals(node))
                        .isPresent();
    }

    /// Orders the candidates for the leader of the standby site, starting with the best.
    public Comparator<Member> leaderPreference() {
        return Comparator.comparing((Member member) ->
                        members.stream().noneMatch(other -> member.node().equals(other.upstream())))
                .thenComparingInt(member -> -member.profile().election().priority())
                .thenComparing(Member::node);
    }

    /// The witnesses that vote on the primary's lease (rule L8).
    public List<Member> votingWitnesses() {
        List<NodeId> voting = policy().leaseTerms().witnesses();
        return members.stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.WITNESS && voting.contains(member.node()))
                .toList();
    }

    /// Returns the node's name, or a name such as `node 3` if it is not registered.
    public String nameOf(NodeId node) {
        return member(node).map(member -> member.profile().name()).orElse("node " + node);
    }

    public boolean isEvacuated(NodeId node) {
        return policy().managed() != null
                && member(node)
                        .filter(member -> policy().managedState().evacuates(member.profile()))
                        .isPresent();
    }

    /// Whether `node` is at another site than the last node that accepted writes (rule P5).
    public boolean isAtStandbySite(NodeId node) {
        ManagedState managed = policy().managedState();
        return !managed.secondSite().isEmpty()
                && reign.held()
                        .flatMap(held -> locationOf(held.node()))
                        .flatMap(active -> locationOf(node).filter(location -> managed.separates(active, location)))
                        .isPresent();
    }

    public Optional<String> locationOf(NodeId node) {
        return member(node).map(member -> member.profile().election().location());
    }
}
