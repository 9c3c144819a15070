package io.pgbaton.simulation.bus;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.record.RecordHead;
import io.pgbaton.credentials.record.ReplayWatch;
import org.jspecify.annotations.Nullable;

/// A record with a simulated signature. The signature names its signer instead of using keys: it cannot be forged,
/// and it is copied with the record.
final class Written<R> {

    private static final String FLEET = "simulated";

    private final R record;
    private final @Nullable Signature signature;
    private @Nullable RecordHead head;

    record Signature(Identity who, ReplayWatch.Stamp stamp) {}

    Written(R record, @Nullable Signature signature) {
        this.record = record;
        this.signature = signature;
    }

    R record() {
        return record;
    }

    @Nullable
    Signature signature() {
        return signature;
    }

    /// Returns the fields that the production permission check reads.
    RecordHead head(Topic topic) {
        RecordHead known = head;
        if (known == null) {
            known = RecordHead.read(topic, JsonCodec.write(record)).orElseThrow();
            head = known;
        }
        return known;
    }

    /// Returns the identity that is authorized to send `record`.
    static Identity speakerOf(Object record, io.pgbaton.contracts.id.ClusterId cluster) {
        NodeId node = switch (record) {
            case Heartbeat said -> said.node();
            case NodeDescribed said -> said.node();
            case FreezeAnswer said -> said.node();
            case Decision.Claim said -> said.node();
            case ViewOffer said -> said.node();
            default -> null;
        };
        return node == null
                ? new Identity.Service(FLEET, Identity.Kind.FAILOVER, "any")
                : new Identity.Node(FLEET, cluster, node);
    }
}
