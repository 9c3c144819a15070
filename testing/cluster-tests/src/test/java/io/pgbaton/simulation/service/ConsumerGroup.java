package io.pgbaton.simulation.service;

import io.pgbaton.simulation.runtime.Scheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Simulates the group coordinator. The first member to send a heartbeat owns the partition until its session
/// expires. A member learns of a change only from a heartbeat response, and continues as a zombie without one.
public final class ConsumerGroup {

    private static final long BEAT = 400_000_000L;
    private static final long SESSION = 3_000_000_000L;

    private final Scheduler scheduler;
    private final List<SimulatedService> members;
    private final Map<SimulatedService, Long> lastHeartbeat = new LinkedHashMap<>();
    private @Nullable SimulatedService owner;

    public ConsumerGroup(Scheduler scheduler, List<SimulatedService> members) {
        this.scheduler = scheduler;
        this.members = List.copyOf(members);
    }

    public List<SimulatedService> members() {
        return members;
    }

    public void start() {
        members.forEach(this::start);
    }

    public void restartAll() {
        members.forEach(service -> {
            service.restart();
            start(service);
        });
    }

    /// Runs when a member's process has started.
    public void start(SimulatedService member) {
        beat(member, member.link().program().incarnation());
    }

    private void beat(SimulatedService member, int incarnation) {
        if (member.link().program().incarnation() != incarnation) {
            return;
        }
        member.link().request(() -> owns(member), owns -> applyAssignment(member, owns));
        member.link().program().after(BEAT, () -> beat(member, incarnation));
    }

    private boolean owns(SimulatedService member) {
        lastHeartbeat.put(member, scheduler.now());
        if (owner == null || scheduler.now() - lastHeartbeat.getOrDefault(owner, 0L) > SESSION) {
            owner = member;
        }
        return owner == member;
    }

    private static void applyAssignment(SimulatedService member, boolean owns) {
        if (owns && !member.owns()) {
            member.takeOver();
        } else if (!owns && member.owns()) {
            member.release();
        }
    }
}
