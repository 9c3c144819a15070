package io.pgbaton.simulation.node;

import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.KeptLease;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.runtime.Network;
import io.pgbaton.simulation.runtime.Program;
import java.util.Optional;

/// A thin shell around [KeptLease] (rule L12). It runs for as long as the guard does.
public final class SimulatedKeeper {

    private static final long MILLION = 1_000_000L;

    private final AgentEnvironment env;
    private final Program program;
    private final NodeDisk disk;
    private KeptLease lease;

    public SimulatedKeeper(AgentEnvironment env, Program guard) {
        this.env = env;
        this.program = guard;
        this.disk = env.host().disk();
        this.lease = KeptLease.none(env.self().rules());
    }

    public void run() {
        long sentAt = now() - 1;
        LeaseRecord record = disk.lease;
        ClusterView view = disk.view;
        lease = record == null
                        || view == null
                        || !record.boot().equals(disk.boot())
                        || !view.admits(env.self().node(), disk.configured.installation() + "/0/")
                ? KeptLease.none(env.self().rules())
                : lease.following(record, view, env.self().node(), env.self().rules(), now());
        Mutations mutations = env.world().mutations();
        boolean mayRenew = lease.mayRenew(now()) || mutations.has(Mutation.KEEPER_UNBOUNDED);
        if (mayRenew
                && !disk.earlierRelease
                && lease.isAgentOverdue(now())
                && !mutations.has(Mutation.NO_KEEPER)
                && env.host().server().hasPostmaster()
                && env.host().server().program().isRunning()) {
            update(lease.clock().extendedAlone(sentAt, now()));
            lease.clock().grantsWanted(now()).forEach(node -> request(node, sentAt));
        }
        program.after(env.self().rules().heartbeat() * MILLION, this::run);
    }

    private void request(NodeId voter, long sentAt) {
        LeaseClock clock = lease.clock();
        LeaseClock.SentGrantRequest sent = new LeaseClock.SentGrantRequest(
                voter, clock.term(), sentAt, clock.rules().length());
        Runnable grant = program.callback(() -> update(lease.clock().granted(sent, false, now())));
        Runnable vote = program.callback(() -> update(lease.clock().granted(sent, true, now())));
        if (env.world().mutations().has(Mutation.KEEPER_NEEDS_NO_GRANT)) {
            grant.run();
        }
        String peer = env.world().peers().address(voter);
        Network network = env.world().network();
        network.sendOnce(
                env.host().address(),
                peer,
                () -> Optional.ofNullable(env.world().peers().grantor(voter))
                        .ifPresent(grantor -> grantor.onGrantRequest(
                                new Grants.Request(
                                        sent.term(),
                                        clock.leadership().view(),
                                        env.self().node(),
                                        sent.length()),
                                null,
                                reply -> {
                                    if (reply != AgentEnvironment.Grantor.Reply.REFUSED) {
                                        network.sendOnce(
                                                peer,
                                                env.host().address(),
                                                reply == AgentEnvironment.Grantor.Reply.VOTE ? vote : grant);
                                    }
                                })));
    }

    private void update(LeaseClock next) {
        if (next.until() > lease.clock().until()) {
            disk.kept = next.record(disk.boot(), "data");
        }
        lease = lease.with(next);
    }

    private long now() {
        return program.clock().nanos() / MILLION + 1;
    }
}
