package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/v1/credentials/join`, which exchanges a [JoinToken] for a node's first certificate.
///
/// @param cluster together with `node`, the identity in the host's agent.conf; null if there is no such file
/// @param request a [SigningRequest]
@SuppressWarnings("ArrayRecordComponent") // never compared
public record JoinRequest(
        String id,
        String secret,
        @Nullable ClusterId cluster,
        @Nullable NodeId node,
        byte[] request) {

    @Override
    public String toString() {
        return "JoinRequest[" + id + "]";
    }
}
