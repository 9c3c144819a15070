package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.runtime.SeededRandom;
import io.pgbaton.simulation.service.SimulatedService;

/// Faults that hit several components at once. Times are in nanoseconds; `faults` reverts each part.
record CorrelatedFaults(SimulatedCluster cluster, Faults faults) {

    private SeededRandom chance() {
        return cluster.chance();
    }

    void loseWitness(long time) {
        cluster.witnesses().forEach(witness -> {
            if (chance().percent(50)) {
                witness.stop();
                faults.undo(time, witness::start);
            } else {
                isolate(witness.node(), time);
            }
        });
    }

    /// A zone holds a node, a failover service and a broker. Kafka stalls until it has fenced that broker.
    void loseZone(SimulatedHost host, SimulatedService service, long time) {
        long stall = chance().millis(6_000, 14_000);
        stallKafka(stall);
        stop(service, stall + time);
        if (chance().percent(50)) {
            faults.loseHost(host, stall + time);
        } else {
            isolate(host.node(), stall + time);
        }
    }

    void loseHostAndServices(SimulatedHost host, long time) {
        cluster.services().members().forEach(service -> stop(service, time));
        faults.loseHost(host, time + chance().millis(0, 20_000));
    }

    /// Every component starts again at its own time within `time`.
    void losePower(long time) {
        stallKafka(chance().between(1, time));
        cluster.services().members().forEach(service -> stop(service, chance().between(1, time)));
        cluster.hosts().forEach(host -> faults.loseHost(host, chance().between(1, time)));
        cluster.witnesses().forEach(witness -> {
            witness.stop();
            faults.undo(chance().between(1, time), witness::start);
        });
    }

    void loseKafkaData(long outage, boolean servicesRestart) {
        stallKafka(outage);
        cluster.kafka().loseData();
        cluster.services().members().forEach(service -> {
            service.logLost();
            if (servicesRestart) {
                stop(service, outage);
            }
        });
    }

    void stallKafka(long time) {
        cluster.kafka().up(false);
        faults.undo(time, () -> cluster.kafka().up(true));
    }

    private void isolate(NodeId node, long time) {
        cluster.isolate(node);
        faults.undo(time, () -> cluster.heal(node));
    }

    void stop(SimulatedService service, long time) {
        service.link().program().kill();
        service.release();
        faults.undo(time, () -> {
            service.restart();
            cluster.services().start(service);
        });
    }
}
