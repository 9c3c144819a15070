package io.pgbaton.simulation.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.signing.RecordSummary;
import io.pgbaton.credentials.signing.ReplayDetector;
import org.jspecify.annotations.Nullable;

/// A record with a simulated signature. The signature names its signer instead of using keys: it cannot be forged,
/// and it is copied with the record.
final class SignedValue<R> {

    private static final String FLEET = "simulated";

    private final R record;
    private final @Nullable Signature signature;
    private @Nullable RecordSummary head;

    record Signature(Identity signer, ReplayDetector.Stamp stamp) {}

    SignedValue(R record, @Nullable Signature signature) {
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
    RecordSummary head(Topic topic) {
        RecordSummary known = head;
        if (known == null) {
            known = RecordSummary.read(topic, JsonCodec.write(record)).orElseThrow();
            head = known;
        }
        return known;
    }

    /// Returns the identity that is authorized to send `record`.
    static Identity authorizedSender(Object record, io.pgbaton.contracts.id.ClusterId cluster) {
        NodeId node = switch (record) {
            case Heartbeat report -> report.node();
            case NodeDescribed report -> report.node();
            case FreezeAnswer report -> report.node();
            case Decision.Claim report -> report.node();
            case ViewOffer report -> report.node();
            default -> null;
        };
        return node == null
                ? new Identity.Service(FLEET, Identity.Kind.FAILOVER, "any")
                : new Identity.Node(FLEET, cluster, node);
    }
}
