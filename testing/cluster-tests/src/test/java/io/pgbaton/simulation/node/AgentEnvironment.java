package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Repair;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.Network;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The environment of a simulated agent: its configuration, its host and the rest of the simulation.
public record AgentEnvironment(Self self, Host host, World world) {

    public record Self(ClusterId cluster, NodeId node, LeaseRules rules) {}

    public record Host(SimulatedPostgres server, NodeDisk disk, KafkaLink link, String address) {}

    public record World(Network network, SeededRandom chance, Mutations mutations, Peers peers, Observer observer) {}

    /// The other nodes, as this node reaches them over the network.
    public interface Peers {
        String address(NodeId node);

        @Nullable
        SimulatedAgent agent(NodeId node);

        @Nullable
        SimulatedPostgres server(NodeId node);

        /// The agent or witness that answers grant requests; null while its host is off.
        @Nullable
        Grantor grantor(NodeId node);
    }

    /// The receiving end of a grant request (rules L2, L8, F5b).
    public interface Grantor {

        enum Reply {
            REFUSED,
            GRANT,
            VOTE
        }

        void onGrantRequest(Grants.Request request, @Nullable PrimaryPosition position, Consumer<Reply> answer);
    }

    /// Receives the agent actions that the invariant checks need.
    public interface Observer {
        /// `pg_promote` is about to be called under `term`.
        void promoting(NodeId node, io.pgbaton.contracts.id.Term term, long basedOn);

        /// The whole WAL tail of `source`, which ends with `tail`, was fetched for a promotion under `term`.
        void rescued(NodeId node, NodeId source, io.pgbaton.contracts.id.Term term, Wal tail);

        /// A heartbeat of a writable server with this position has been stored.
        void positionReported(NodeId node, long position);

        /// A repair was chosen for `standby` after a comparison with `primary`.
        void repairing(SimulatedPostgres standby, SimulatedPostgres primary, Repair repair);

        /// An agent has canceled its copy of a primary that is reachable and accepts writes.
        void copyAbandoned(NodeId node, NodeId primary);

        /// A step was chosen and is executed next.
        void step(NodeId node, Object step);
    }
}
