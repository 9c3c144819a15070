package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Extracts the address of another node's server from the view. Data from Kafka is untrusted, so only host and port
/// are used; credentials come from this node's configuration ([Conninfo#at]).
public final class MemberAddress {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAddress.class);
    private static final LogThrottle WARNINGS = new LogThrottle();

    private MemberAddress() {}

    /// Returns the host and port. Empty for a witness, and for an invalid address, which is logged once a minute.
    public static Optional<Conninfo> of(ClusterView.Member member) {
        if (member.profile().kind() == NodeProfile.Kind.WITNESS) {
            return Optional.empty();
        }
        Optional<Conninfo> address =
                parsed(member.profile().address().conninfo()).flatMap(Conninfo::address);
        if (address.isEmpty() && WARNINGS.isDue()) {
            LOG.warn(
                    "Cannot connect to the server of node {}: its address in Kafka has no valid host and port."
                            + " Check conninfo in that node's agent.conf, and which clients can write to Kafka.",
                    member.node());
        }
        return address;
    }

    private static Optional<Conninfo> parsed(String text) {
        try {
            return Optional.of(Conninfo.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
