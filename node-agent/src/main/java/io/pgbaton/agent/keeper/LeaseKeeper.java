package io.pgbaton.agent.keeper;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.KeptLease;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.GrantSender;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseRenewals;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Renews the primary's lease in the agent's place, through the peer route (rule L12). It uses neither Kafka nor SQL,
/// and does not log, because a write to the disk can block.
public final class LeaseKeeper implements GrantSender.Listener {

    /// While the agent is healthy, a request at this interval keeps the connections open and the code in memory.
    private static final long IDLE_REQUEST_MILLIS = 4_000;

    private final NodeId self;
    private final LeaseRules rules;
    private final Path state;
    private final LeaseRenewals.Renewer role;
    private final LeaseRenewals renewals;
    private final DataDirectory directory;
    private final ServerProcesses processes;
    private final ProcUptime clock = new ProcUptime();
    private final Boot agent;
    private final GrantSender sender;
    private KeptLease lease;
    private Optional<ClusterView> view = Optional.empty();
    private long viewModified;
    private long requestedAt;
    private boolean renewed;

    public LeaseKeeper(AgentConfig config, Optional<FleetTls> tls, LeaseRenewals.Renewer role) {
        this.self = config.node().id();
        this.rules = config.timing().leaseRules();
        this.state = config.local().stateDirectory();
        this.role = role;
        this.renewals = new LeaseRenewals(state);
        this.directory = new DataDirectory(config.server().dataDirectory());
        this.processes = new ServerProcesses(directory);
        this.lease = KeptLease.none(rules);
        this.agent = StateDirectory.lastStartIn(state);
        // Followers detect replays for each installation ID. The clock keeps the numbers above those of an earlier
        // keeper.
        this.sender = new GrantSender(
                new PeerHttp(config, tls),
                new Boot(agent.installation() + "-" + role, agent.start(), "").written(),
                clock.floor(),
                this);
    }

    /// Runs until the thread is interrupted or `wanted` returns false.
    public void runWhile(BooleanSupplier wanted) {
        while (!Thread.currentThread().isInterrupted() && wanted.getAsBoolean()) {
            check();
            Pause.millis(Math.clamp(rules.heartbeat() / 2, 25, 250));
        }
    }

    /// Whether this process has extended the lease at least once.
    public synchronized boolean hasRenewed() {
        return renewed;
    }

    private synchronized void check() {
        long sentAt = clock.floor();
        long now = clock.ceiling();
        Optional<LeaseRecord> record =
                renewals.ofAgent().filter(found -> found.boot().equals(clock.boot()));
        Optional<ClusterView> stored = storedView();
        if (record.isEmpty() || stored.isEmpty()) {
            lease = KeptLease.none(rules);
            return;
        }
        lease = lease.following(record.get(), stored.get(), self, rules, now);
        boolean urgent = role == LeaseRenewals.Renewer.SUCCESSOR || !renewed || lease.isAgentOverdue(now);
        if (now - requestedAt < (urgent ? rules.heartbeat() : IDLE_REQUEST_MILLIS)) {
            return;
        }
        lease = lease.with(lease.clock().merged(renewals.extend(record.get(), LeaseRenewals.Renewer.values())));
        if (lease.mayRenew(now)
                && processes
                        .postmaster()
                        .filter(server -> !processes.isSuspended(server.pid()))
                        .isPresent()) {
            requestedAt = now;
            update(lease.clock().extendedAlone(sentAt, now));
            for (NodeId node : lease.clock().grantsWanted(now)) {
                stored.get().member(node).ifPresent(voter -> sender.send(voter, lease.clock(), sentAt, null, null));
            }
        }
    }

    /// Parses the file again if it has changed or did not match the lease.
    private Optional<ClusterView> storedView() {
        long modified = state.resolve("view").toFile().lastModified();
        if (modified != viewModified || !lease.clock().begun()) {
            viewModified = modified;
            view = new LeaseFile(state).storedView().filter(found -> found.admits(self, agent.written()));
        }
        return view;
    }

    @Override
    public synchronized void responded(LeaseClock.SentGrantRequest sent, GrantMessage.Response response) {
        if (response.granted()) {
            update(lease.clock().granted(sent, Boolean.TRUE.equals(response.vote()), clock.ceiling()));
        }
    }

    private void update(LeaseClock next) {
        if (next.until() > lease.clock().until()
                || next.peerUntil() > lease.clock().peerUntil()) {
            boolean written = renewals.write(
                    role, next.record(clock.boot(), directory.path().toString()));
            if (written && !renewed && role == LeaseRenewals.Renewer.KEEPER) {
                renewals.announceKeeper();
            }
            renewed |= written;
        }
        lease = lease.with(next);
    }
}
