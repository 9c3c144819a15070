package io.pgbaton.agent.report;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Builds this node's description from its configuration. The password is never included.
record NodeDescription(AgentConfig config, String boot, HeartbeatPublisher.Details details) {

    private static final String VERSION = BuildVersion.text();

    NodeDescribed of(Observation observation) {
        AgentConfig.Node node = config.node();
        Integer postgres = observation.status() == null
                ? null
                : Integer.valueOf(observation.status().version());
        NodeProfile profile = new NodeProfile(
                node.name(),
                node.witness() ? NodeProfile.Kind.WITNESS : NodeProfile.Kind.SERVER,
                new NodeProfile.Election(
                        node.election().priority(),
                        node.election().location(),
                        node.election().automatic()),
                new NodeProfile.Address(
                        node.conninfo().without("password").format(),
                        config.network().advertisedUrl(),
                        config.network().advertisedPeerUrl()),
                new NodeProfile.Software(
                        VERSION,
                        postgres,
                        Boot.of(boot)
                                .map(Boot::installation)
                                .filter(_ -> details.mayTakeOver())
                                .orElse(null)),
                node.upstream().orElse(null),
                node.labels(),
                node.tags());
        return new NodeDescribed(
                node.cluster(),
                node.id(),
                boot,
                profile,
                details.readiness(),
                details.pooler(),
                details.condition(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                details.parameters(),
                details.agent(),
                details.fitness());
    }
}
