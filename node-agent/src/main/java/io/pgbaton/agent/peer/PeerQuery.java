package io.pgbaton.agent.peer;

import java.util.List;
import java.util.Optional;

/// A request for data from another agent of the cluster.
///
/// @param proofs for [#PASSWORDS], signatures of `nonce` with the passwords that the sender knows
public record PeerQuery(String nonce, List<String> proofs) {

    public static final String TRAITS = "/api/v1/traits";
    public static final String PASSWORDS = "/api/v1/passwords";

    public PeerQuery {
        proofs = proofs == null ? List.of() : List.copyOf(proofs);
    }

    /// Returns the response, or empty if it is not available to this sender at the moment.
    public interface Handler {
        Optional<?> respond(PeerQuery query);
    }
}
