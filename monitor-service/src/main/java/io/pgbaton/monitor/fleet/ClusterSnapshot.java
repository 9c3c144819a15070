package io.pgbaton.monitor.fleet;

import io.pgbaton.assessment.FitnessAssessment;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster's state at one instant, as read by the checks. It supplies their clock (`asOf`) and thresholds, and
/// caches the node lists that about thirty checks need.
public final class ClusterSnapshot {

    public static final Duration STALE_AFTER = Duration.ofSeconds(10);

    private final MonitoredCluster state;
    private final Instant asOf;
    private final FindingThresholds limits;
    private final boolean viewLost;
    private final Instant readUntil;
    private final boolean withoutFailoverService;
    // Lazily computed immutable lists. A race only computes the same list twice.
    private @Nullable List<NodeId> nodes;
    private @Nullable List<NodeId> servers;

    ClusterSnapshot(
            MonitoredCluster state,
            Instant asOf,
            FindingThresholds limits,
            boolean viewLost,
            ControlPlaneState control) {
        this.readUntil = control.readUntil();
        this.withoutFailoverService = control.withoutFailoverService();
        this.state = state;
        this.asOf = asOf;
        this.limits = limits;
        this.viewLost = viewLost;
    }

    public MonitoredCluster state() {
        return state;
    }

    public Instant asOf() {
        return asOf;
    }

    public ClusterView view() {
        return state.view();
    }

    /// Whether the nodes' state is unknown: the monitor is not current with Kafka, or all nodes went silent after
    /// it last was.
    public boolean isStale() {
        return readUntil.isBefore(asOf.minus(STALE_AFTER))
                || (readUntil.isBefore(asOf)
                        && nodes().stream().noneMatch(this::isReporting)
                        && nodes().stream().anyMatch(node -> node(node).isReporting(readUntil)));
    }

    public boolean isWithoutFailoverService() {
        return withoutFailoverService;
    }

    /// Whether the cluster was registered but Kafka has no view of it. [#view] is then the last view that this
    /// monitor read, or empty if the monitor started after the loss. Only a registration gives an agent a term.
    public boolean isViewMissing() {
        if (view().term().isAbove(Term.NONE)) {
            return viewLost && !view().wasRemoved();
        }
        return state.nodes().all().stream()
                .flatMap(node -> node.heartbeat().stream())
                .anyMatch(heartbeat -> heartbeat.standing().term().isAbove(Term.NONE));
    }

    /// Whether the cluster follows an external source, and therefore has no primary.
    public boolean isStandbyCluster() {
        return view().primary().isEmpty()
                && nodes().stream()
                        .anyMatch(node -> node(node).standbyClusterRole().isPresent());
    }

    /// Returns the registered nodes and the unregistered nodes that send heartbeats, sorted by ID.
    public List<NodeId> nodes() {
        List<NodeId> known = nodes;
        if (known == null) {
            known = findNodes();
            nodes = known;
        }
        return known;
    }

    private List<NodeId> findNodes() {
        List<NodeId> reporting = state.nodes().ids();
        List<ClusterView.Member> members = view().members();
        if (reporting.size() == members.size()
                && members.stream().map(ClusterView.Member::node).allMatch(reporting::contains)) {
            return reporting;
        }
        return Stream.concat(
                        reporting.stream().filter(node -> !hasLeft(node)),
                        members.stream().map(ClusterView.Member::node))
                .distinct()
                .sorted()
                .toList();
    }

    /// Whether the node is unregistered and has stopped sending heartbeats.
    private boolean hasLeft(NodeId node) {
        return (!view().members().isEmpty() || view().wasRemoved()) && !isRegistered(node) && !isReporting(node);
    }

    public MonitoredNode node(NodeId node) {
        return state.nodes().get(node);
    }

    public ReplayState replay(NodeId node) {
        return ReplayState.of(node(node));
    }

    public boolean isReporting(NodeId node) {
        return node(node).isReporting(asOf);
    }

    /// Returns the state of a second agent that has recently used this node's ID.
    public Optional<MonitoredNode> secondAgent(NodeId node) {
        return Optional.ofNullable(state.duplicateAgents().find(node)).filter(other -> other.isReporting(asOf));
    }

    public boolean isRegistered(NodeId node) {
        return view().member(node).isPresent();
    }

    /// Returns the registered role, or the reported role of an unregistered node.
    public Role role(NodeId node) {
        if (view().isPrimary(node)) {
            return Role.PRIMARY;
        }
        if (isRegistered(node)) {
            return isWitness(node) ? Role.WITNESS : Role.STANDBY;
        }
        return node(node).reportedRole().orElse(Role.STANDBY);
    }

    private boolean isWitness(NodeId node) {
        return profile(node)
                .filter(profile -> profile.kind() == NodeProfile.Kind.WITNESS)
                .isPresent();
    }

    /// Returns the profile that the node reported, or the one in the view if it has not reported yet.
    public Optional<NodeProfile> profile(NodeId node) {
        return node(node).profile().or(() -> view().member(node).map(ClusterView.Member::profile));
    }

    /// Returns the threshold of `finding` for `node`, or for the cluster if `node` is null. NaN means that the
    /// finding is disabled.
    public double limit(String finding, @Nullable NodeId node, double defaultValue) {
        return limits.of(
                finding,
                defaultValue,
                () -> new FindingScope(
                        state.cluster().name(),
                        Optional.ofNullable(node)
                                .flatMap(this::profile)
                                .map(profile -> profile.election().location())
                                .orElse(""),
                        view().labels()));
    }

    /// Returns the registered nodes that are reporting, excluding witnesses and foreign servers.
    public List<NodeId> servers() {
        List<NodeId> known = servers;
        if (known == null) {
            known = view().members().stream()
                    .map(ClusterView.Member::node)
                    .filter(node -> isReporting(node) && !isForeign(node) && !isWitness(node))
                    .toList();
            servers = known;
        }
        return known;
    }

    public FitnessAssessment fitness() {
        return new FitnessAssessment(
                view(),
                node -> Optional.ofNullable(node(node).description())
                        .filter(_ -> servers().contains(node)));
    }

    /// Returns the server's vitals, or empty if the node is not reporting.
    public Optional<ServerVitals> vitals(NodeId node) {
        return isReporting(node) && !isForeign(node) ? node(node).vitals() : Optional.empty();
    }

    public Optional<Binaries> binaries(NodeId node) {
        return vitals(node).filter(_ -> !isStale()).map(ServerVitals::binaries);
    }

    /// Returns the `server_version_num` of a server that is known to be running.
    public Optional<Integer> runningVersion(NodeId node) {
        return vitals(node)
                .filter(_ -> !isStale())
                .flatMap(_ -> profile(node))
                .map(profile -> profile.software().postgres());
    }

    /// Returns the primary's vitals, or empty if it does not accept writes.
    public Optional<ServerVitals> primaryVitals() {
        return view().primary()
                .filter(primary -> node(primary).serves(Role.PRIMARY))
                .flatMap(this::vitals);
    }

    /// Returns the standbys that a switchover could promote. An automatic failover has further conditions.
    public List<NodeId> promotableStandbys() {
        return view().members().stream()
                .filter(member ->
                        member.electable() && member.profile().election().priority() > 0)
                .map(ClusterView.Member::node)
                .filter(node -> !view().isPrimary(node) && isReporting(node) && !isForeign(node))
                .filter(node -> node(node).serves(Role.STANDBY)
                        && node(node).promotionBlocker().isEmpty()
                        && !replay(node).isRestore())
                .toList();
    }

    public String name(NodeId node) {
        return profile(node).map(NodeProfile::name).orElse("node " + node);
    }

    /// Whether the node's system identifier differs from the cluster's, so that its reports describe another
    /// cluster.
    public boolean isForeign(NodeId node) {
        SystemId expected = view().reign().systemId();
        return expected != null
                && node(node)
                        .systemId()
                        .filter(actual -> !actual.equals(expected))
                        .isPresent();
    }

    /// Returns the reporting nodes that accept writes. There must never be more than one.
    public List<NodeId> writers() {
        return nodes().stream()
                .filter(node -> isReporting(node) && !isForeign(node))
                .filter(node -> node(node).serves(Role.PRIMARY))
                .toList();
    }

    /// Whether the view has a synchronous set that requires no standby. The mode is then degraded or off.
    public boolean hasEmptySynchronousSet() {
        return view().policy()
                .commitsWaitFor()
                .filter(set -> set.required() == 0)
                .isPresent();
    }

    /// Whether the primary of the view accepts writes, and no change of the primary is in progress.
    public boolean hasSteadyPrimary() {
        return view().phase() instanceof Phase.Steady
                && view().primary().filter(writers()::contains).isPresent();
    }

    /// Whether only [an event][MonitoredCluster#affectsStatus] explains the cluster's state.
    public boolean dependsOnEvents() {
        return !hasSteadyPrimary() || hasEmptySynchronousSet();
    }

    /// Returns the primary's last reported WAL write position. It is empty while the primary is down, and lag is
    /// then taken from each standby's own report.
    public Optional<Lsn> primaryWritten() {
        return view().primary().flatMap(primary -> node(primary).wal()).map(Heartbeat.Wal::written);
    }

    /// Returns the distance from the primary's write position to this standby's replay position. It is empty for
    /// other roles and while the lag is unknown.
    public OptionalLong lagBytes(NodeId node) {
        if (role(node) != Role.STANDBY) {
            return OptionalLong.empty();
        }
        Optional<Lsn> replayed = node(node).wal().map(Heartbeat.Wal::replayed);
        if (replayed.isEmpty()) {
            return OptionalLong.empty();
        }
        Optional<Long> behind = primaryWritten().map(written -> written.bytesAheadOf(replayed.get()));
        OptionalLong reported = reportedLag(node);
        // The server of a silent agent may have written more, so its last position gives only a lower bound.
        boolean current = view().primary().filter(this::isReporting).isPresent();
        return behind.filter(bytes -> current || bytes > reported.orElse(0))
                .map(OptionalLong::of)
                .orElse(reported);
    }

    private OptionalLong reportedLag(NodeId node) {
        return node(node)
                .replication()
                .map(Heartbeat.Replication::lagBytes)
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    public long worstLagBytes() {
        return nodes().stream()
                .map(this::lagBytes)
                .filter(OptionalLong::isPresent)
                .mapToLong(OptionalLong::getAsLong)
                .max()
                .orElse(0);
    }

    /// Whether [#worstLagBytes] omits a registered standby, for example because its server is down.
    public boolean hasUnknownLag() {
        return view().servers().stream()
                .map(ClusterView.Member::node)
                .anyMatch(node -> !view().isPrimary(node)
                        && (!isReporting(node) || lagBytes(node).isEmpty()));
    }

    /// Whether a standby is streaming from `upstream`. This proves that its server is running even if its agent is
    /// not reporting.
    public boolean hasStreamingStandby(NodeId upstream) {
        return nodes().stream()
                .filter(this::isReporting)
                .map(this::node)
                .anyMatch(node -> node.isStreaming()
                        && node.upstream().filter(upstream::equals).isPresent());
    }
}
