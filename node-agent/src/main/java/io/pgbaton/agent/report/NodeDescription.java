package io.pgbaton.agent.report;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Builds this node's description from its configuration. The password is never included.
final class NodeDescription {

    private static final String VERSION = version();

    private final AgentConfig config;
    private final String boot;
    private final HeartbeatPublisher.Beside beside;

    NodeDescription(AgentConfig config, String boot, HeartbeatPublisher.Beside beside) {
        this.config = config;
        this.boot = boot;
        this.beside = beside;
    }

    NodeDescribed of(Observation seen) {
        AgentConfig.Node node = config.node();
        Integer postgres =
                seen.status() == null ? null : Integer.valueOf(seen.status().version());
        NodeProfile profile = new NodeProfile(
                node.name(),
                node.witness() ? NodeProfile.Kind.WITNESS : NodeProfile.Kind.SERVER,
                new NodeProfile.Election(
                        node.election().priority(),
                        node.election().location(),
                        node.election().automatic()),
                new NodeProfile.Address(
                        node.conninfo().without("password").written(),
                        config.bus().advertisedUrl(),
                        config.bus().advertisedPeerUrl()),
                new NodeProfile.Software(
                        VERSION,
                        postgres,
                        Boot.of(boot)
                                .map(Boot::installation)
                                .filter(_ -> beside.mayTakeOver())
                                .orElse(null)),
                node.upstream().orElse(null),
                node.labels());
        return new NodeDescribed(
                node.cluster(),
                node.id(),
                boot,
                profile,
                beside.readiness(),
                beside.pooler(),
                beside.condition(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS));
    }

    private static String version() {
        String version = NodeDescription.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
