package io.pgbaton.agent.health;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.Optional;

/// Resolves a `primary_conninfo` to the cluster member with the same host and port.
public final class UpstreamNode {

    private UpstreamNode() {}

    public static Optional<NodeId> nodeOf(String primaryConninfo, ClusterView view) {
        if (primaryConninfo.isBlank()) {
            return Optional.empty();
        }
        Optional<Conninfo> followed = parsed(primaryConninfo);
        return view.members().stream()
                .filter(member -> followed.isPresent()
                        && MemberAddress.of(member)
                                .filter(own -> own.sameServerAs(followed.get()))
                                .isPresent())
                .map(ClusterView.Member::node)
                .findFirst();
    }

    private static Optional<Conninfo> parsed(String text) {
        try {
            return Optional.of(Conninfo.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
