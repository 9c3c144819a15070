package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.util.List;
import java.util.Set;

/// Applies the [SlotPlan] to the names of a server's slots (rule R3). The slots retain no WAL in the simulation.
final class SimulatedSlots {

    private static final long INTERVAL = 5_000_000_000L;
    private static final SlotPlan.Settings SETTINGS = new SlotPlan.Settings(true, Set.of());

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final SimulatedPostgres server;
    private long dueAt;

    SimulatedSlots(AgentEnvironment env, SimulatedAgent agent) {
        this.env = env;
        this.agent = agent;
        this.server = env.host().server();
    }

    void maintain(Assignment assignment) {
        long now = agent.program().clock().nanos();
        boolean skipped = env.world().mutations().has(Mutation.SLOTS_RELEASED_ONCE)
                && !assignment.mode().controlsServer();
        if (now >= dueAt && !skipped) {
            dueAt = now + INTERVAL;
            reconcile(assignment);
        }
    }

    void reconcile(Assignment assignment) {
        if (!server.isUp()
                || !server.program().isRunning()
                || !assignment.covers(server.files().system, agent.installation())) {
            return;
        }
        Set<String> slots = server.files().slots;
        List<SlotPlan.Slot> observed = slots.stream()
                .map(name -> new SlotPlan.Slot(name, useOf(name), false, false))
                .toList();
        SlotPlan plan = SlotPlan.of(
                assignment,
                SETTINGS,
                new SlotPlan.Server(
                        server.role(),
                        server.receiver().streams(),
                        List.of(),
                        observed,
                        env.host().disk().ownedSlots));
        plan.drop().forEach(slots::remove);
        slots.addAll(plan.create());
        slots.addAll(plan.copies());
        env.host().disk().ownedSlots = plan.owned();
    }

    private SlotPlan.Use useOf(String slot) {
        SimulatedPostgres reader = env.world().peers().server(new NodeId(Integer.parseInt(slot.replaceAll("\\D", ""))));
        return reader != null && server.node().equals(reader.receiver().from())
                ? SlotPlan.Use.ACTIVE
                : SlotPlan.Use.IDLE;
    }
}
