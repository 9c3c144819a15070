package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What one node last said of itself, and when that was heard.
public record NodePicture(
        NodeId node,
        @Nullable NodeDescribed description,
        @Nullable Heartbeat last,
        @Nullable Instant heard,
        Described described) {

    /// Six missed heartbeats, but never less than the default lease: a shorter silence is the bus's, not the
    /// node's.
    private static final int MISSED_BEATS = 6;

    private static final long SHORTEST_SILENCE_MILLIS = 3_000;

    /// What several descriptions tell: by how much the clock of its host is ahead of the reader's, null while
    /// it has not said so, and how its disks fill.
    public record Described(@Nullable Duration clockAhead, DiskHistory disks) {

        private static final Described NOTHING = new Described(null, DiskHistory.EMPTY);

        private Described and(NodeDescribed said, Instant at) {
            ServerVitals vitals =
                    said.readiness() == null ? null : said.readiness().vitals();
            return new Described(
                    said.clock() == null ? null : Duration.between(at, said.clock()),
                    vitals == null ? disks : disks.and(at, vitals));
        }
    }

    static NodePicture unknown(NodeId node) {
        return new NodePicture(node, null, null, null, Described.NOTHING);
    }

    NodePicture describedAs(NodeDescribed now, Instant at) {
        NodeDescribed kept = description == null ? now : KeptParts.of(now, description);
        return new NodePicture(node, kept, last, heard, described.and(now, at));
    }

    /// Only what agents said whose `boot` counts, in this picture or else in `other`.
    NodePicture by(Predicate<String> counts, NodePicture other) {
        NodePicture told = counts(counts, description) ? this : other;
        NodePicture said = counts(counts, last) ? this : other;
        return new NodePicture(
                node,
                counts(counts, told.description) ? told.description : null,
                counts(counts, said.last) ? said.last : null,
                counts(counts, said.last) ? said.heard : null,
                counts(counts, told.description) ? told.described : Described.NOTHING);
    }

    private static boolean counts(Predicate<String> counts, @Nullable NodeDescribed description) {
        return description != null && counts.test(description.boot());
    }

    private static boolean counts(Predicate<String> counts, @Nullable Heartbeat heartbeat) {
        return heartbeat != null && counts.test(heartbeat.beat().boot());
    }

    /// Records of one agent run arrive in order; an older sequence of the same run is a repetition.
    NodePicture saying(Heartbeat heartbeat, Instant at) {
        boolean isRepeated = last != null
                && last.beat().boot().equals(heartbeat.beat().boot())
                && last.beat().sequence() >= heartbeat.beat().sequence();
        return isRepeated ? this : new NodePicture(node, description, heartbeat, at, described);
    }

    public Optional<NodeProfile> profile() {
        return Optional.ofNullable(description).map(NodeDescribed::profile);
    }

    /// Empty unless its commits wait for standbys that are not there.
    public Optional<Readiness.Unconfirmed> unconfirmed() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::unconfirmed);
    }

    /// What matters in the long run, while its server answers.
    public Optional<ServerVitals> vitals() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::vitals);
    }

    public Optional<Heartbeat> heartbeat() {
        return Optional.ofNullable(last);
    }

    /// Milliseconds since it was heard; -1 when it never was.
    public long ageMillis(Instant asOf) {
        return heard == null ? -1 : Math.max(0, asOf.toEpochMilli() - heard.toEpochMilli());
    }

    public boolean isFresh(Instant asOf) {
        return last != null && ageMillis(asOf) <= patienceMillis(last);
    }

    static long patienceMillis(Heartbeat heartbeat) {
        return Math.max(SHORTEST_SILENCE_MILLIS, heartbeat.beat().intervalMillis() * MISSED_BEATS);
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

    /// What its agent finds wrong with it.
    public Optional<NodeDescribed.Condition> wrong() {
        return Optional.ofNullable(description).map(NodeDescribed::condition);
    }

    public Optional<SystemId> systemId() {
        return heartbeat().map(heartbeat -> heartbeat.server().systemId());
    }

    /// Of a server that runs.
    public Optional<Heartbeat.Wal> wal() {
        return heartbeat()
                .map(Heartbeat::server)
                .filter(server -> server.state() == ServerState.RUNNING)
                .map(Heartbeat.Server::wal);
    }

    /// How far a clone of it is.
    public Optional<Copying> copying() {
        return heartbeat().map(heartbeat -> heartbeat.server().copying());
    }

    public Optional<Heartbeat.Replication> replication() {
        return heartbeat().map(heartbeat -> heartbeat.server().replication());
    }

    /// Written on a primary, replayed on a standby.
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
