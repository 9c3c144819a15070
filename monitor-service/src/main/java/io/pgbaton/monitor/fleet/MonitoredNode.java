package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.DescriptionInterner;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A node's latest description and heartbeat, and when the heartbeat arrived.
public record MonitoredNode(
        NodeId node,
        @Nullable NodeDescribed description,
        @Nullable Heartbeat last,
        @Nullable Instant heard,
        Trends described) {

    /// Values derived from successive descriptions: the offset of the host's clock from the monitor's (null if
    /// unknown), and the disk usage history.
    public record Trends(@Nullable Duration clockAhead, DiskHistory disks) {

        private static final Trends EMPTY = new Trends(null, DiskHistory.EMPTY);

        private Trends with(NodeDescribed said, Instant at) {
            ServerVitals vitals =
                    said.readiness() == null ? null : said.readiness().vitals();
            return new Trends(
                    said.clock() == null ? null : Duration.between(at, said.clock()),
                    vitals == null ? disks : disks.withSample(at, vitals));
        }
    }

    static MonitoredNode unknown(NodeId node) {
        return new MonitoredNode(node, null, null, null, Trends.EMPTY);
    }

    MonitoredNode withDescription(NodeDescribed now, Instant at) {
        NodeDescribed kept = description == null ? now : DescriptionInterner.intern(now, description);
        return new MonitoredNode(node, kept, last, heard, described.with(now, at));
    }

    /// Returns only the reports whose boot ID is accepted, taken from this state or else from `other`.
    MonitoredNode filterByBoot(Predicate<String> accepts, MonitoredNode other) {
        MonitoredNode descriptionSource = accepts(accepts, description) ? this : other;
        MonitoredNode said = accepts(accepts, last) ? this : other;
        return new MonitoredNode(
                node,
                accepts(accepts, descriptionSource.description) ? descriptionSource.description : null,
                accepts(accepts, said.last) ? said.last : null,
                accepts(accepts, said.last) ? said.heard : null,
                accepts(accepts, descriptionSource.description) ? descriptionSource.described : Trends.EMPTY);
    }

    private static boolean accepts(Predicate<String> accepts, @Nullable NodeDescribed description) {
        return description != null && accepts.test(description.boot());
    }

    private static boolean accepts(Predicate<String> accepts, @Nullable Heartbeat heartbeat) {
        return heartbeat != null && accepts.test(heartbeat.beat().boot());
    }

    /// Records from one agent process arrive in order, so a sequence number that does not increase marks a
    /// duplicate.
    MonitoredNode withHeartbeat(Heartbeat heartbeat, Instant at) {
        boolean isRepeated = last != null
                && last.beat().boot().equals(heartbeat.beat().boot())
                && last.beat().sequence() >= heartbeat.beat().sequence();
        return isRepeated ? this : new MonitoredNode(node, description, heartbeat, at, described);
    }

    public Optional<NodeProfile> profile() {
        return Optional.ofNullable(description).map(NodeDescribed::profile);
    }

    /// Returns empty unless commits are blocked waiting for missing synchronous standbys.
    public Optional<Readiness.Unconfirmed> unconfirmed() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::unconfirmed);
    }

    public Optional<AgentReport.StandbyClusterRole> standbyClusterRole() {
        return Optional.ofNullable(description).map(NodeDescribed::agent).map(AgentReport::standbyCluster);
    }

    /// Returns the server's vitals, which are reported while the server responds.
    public Optional<ServerVitals> vitals() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::vitals);
    }

    /// Returns why the agent would be unable to promote the server.
    public Optional<String> promotionBlocker() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::promotionBlocker);
    }

    /// Returns the server's `recovery_min_apply_delay`, or 0 if it is unknown.
    public long applyDelayMillis() {
        return vitals().map(vitals -> vitals.settings().get("recovery_min_apply_delay"))
                .filter(delay -> !delay.equals("0") && delay.matches("\\d{1,12}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    public Optional<Heartbeat> heartbeat() {
        return Optional.ofNullable(last);
    }

    /// Returns the age of the last heartbeat, or -1 if there is none.
    public long ageMillis(Instant asOf) {
        return heard == null ? -1 : Math.max(0, asOf.toEpochMilli() - heard.toEpochMilli());
    }

    public boolean isReporting(Instant asOf) {
        return last != null && ageMillis(asOf) <= last.timeoutMillis();
    }

    public boolean serves(Role role) {
        return last != null && last.servesAs(role);
    }

    public Optional<ServerState> state() {
        return heartbeat().map(heartbeat -> heartbeat.server().state());
    }

    public Optional<Role> reportedRole() {
        return heartbeat().map(heartbeat -> heartbeat.server().role());
    }

    /// Whether the agent has announced a clean shutdown.
    public boolean isStopping() {
        return Optional.ofNullable(description)
                .map(NodeDescribed::agent)
                .filter(AgentReport::stopping)
                .isPresent();
    }

    /// Returns the problems that the agent reports.
    public Optional<NodeDescribed.Condition> condition() {
        return Optional.ofNullable(description).map(NodeDescribed::condition);
    }

    /// Whether replay has stopped because a setting is lower than on the primary. Older agents send only a text.
    boolean hasSettingsTooLow() {
        return condition()
                .filter(found -> Boolean.TRUE.equals(found.settingsTooLow())
                        || String.valueOf(found.details()).startsWith("it replays nothing more"))
                .isPresent();
    }

    /// Returns why the agent cannot control its PgBouncer.
    public Optional<String> poolerProblem() {
        return Optional.ofNullable(description).map(NodeDescribed::pooler).map(NodeDescribed.Pooler::problem);
    }

    public Optional<SystemId> systemId() {
        return heartbeat().map(heartbeat -> heartbeat.server().systemId());
    }

    /// Returns the WAL positions if the server is running.
    public Optional<Heartbeat.Wal> wal() {
        return heartbeat()
                .map(Heartbeat::server)
                .filter(server -> server.state() == ServerState.RUNNING)
                .map(Heartbeat.Server::wal);
    }

    /// Returns the progress of a running clone.
    public Optional<Copying> copying() {
        return heartbeat().map(heartbeat -> heartbeat.server().copying());
    }

    /// Returns the progress of any long-running work, including a clone.
    public Optional<WorkProgress> progress() {
        return copying()
                .map(WorkProgress::of)
                .or(() -> heartbeat().map(heartbeat -> heartbeat.server().progress()));
    }

    public Optional<Heartbeat.Replication> replication() {
        return heartbeat().map(heartbeat -> heartbeat.server().replication());
    }

    /// Returns the write position of a primary or the replay position of a standby.
    public Optional<Lsn> position() {
        return wal().map(wal -> serves(Role.PRIMARY) ? wal.written() : wal.replayed());
    }

    public boolean isStreaming() {
        return replication()
                .map(Heartbeat.Replication::receiver)
                .filter("streaming"::equals)
                .isPresent();
    }

    public Optional<NodeId> upstream() {
        return replication().map(Heartbeat.Replication::upstream);
    }
}
