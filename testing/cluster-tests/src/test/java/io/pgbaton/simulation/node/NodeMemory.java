package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.CatchUp;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The in-memory state of an agent or witness other than its promises: the decision log, the stored view and the
/// primary's position (rules L8, O6, F5b). It lasts for one run of the process.
final class NodeMemory {

    private static final long OFFER_EVERY = 5_000;

    private final NodeDisk disk;
    private final Mutations mutations;
    private @Nullable PrimaryPosition position;
    private @Nullable PrimaryPosition fresh;
    private final CatchUp catchUp = new CatchUp();
    private @Nullable Term votesFrom;
    private long offeredAt = -OFFER_EVERY;

    NodeMemory(NodeDisk disk, Mutations mutations) {
        this.disk = disk;
        this.mutations = mutations;
        this.position = disk.position;
    }

    void caughtUp(DecisionLog log) {
        votesFrom = log.lowestVotableTerm();
    }

    AgentEnvironment.Grantor.Reply reply(Grants.Request request, boolean granted) {
        if (!granted) {
            return AgentEnvironment.Grantor.Reply.REFUSED;
        }
        boolean votes = mutations.has(Mutation.VOTES_AFTER_RESTART)
                || (votesFrom != null && request.term().isAtLeast(votesFrom));
        return votes ? AgentEnvironment.Grantor.Reply.VOTE : AgentEnvironment.Grantor.Reply.GRANT;
    }

    @Nullable
    PrimaryPosition position() {
        return position;
    }

    void note(@Nullable PrimaryPosition published) {
        position = published == null ? position : published.orLater(position);
        fresh = published;
    }

    /// Runs once per heartbeat interval: stores what is new, and returns the offer that is due.
    Optional<ViewOffer> upkeep(DecisionLog log, Heartbeat last, boolean leaseHeld, long now) {
        disk.replaced &= !catchUp.isComplete(last, fresh);
        fresh = null;
        if (!disk.full
                && position != null
                && position.needsStoring(disk.position, last.server().wal())) {
            disk.position = position;
        }
        if (votesFrom == null && log.view().policy().provisional() == null) {
            return Optional.empty();
        }
        if (!disk.full && log.view().version() > 0) {
            disk.view = log.view();
        }
        Optional<ViewOffer> offer = log.offer(
                        Optional.ofNullable(disk.view), last.beat().boot(), leaseHeld)
                .filter(_ -> now - offeredAt >= OFFER_EVERY);
        offeredAt = offer.isPresent() ? now : offeredAt;
        return offer;
    }
}
