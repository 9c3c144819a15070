package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.id.ClusterId;

/// The body of `POST /api/v1/credentials/admit`, which asks for a place in a cluster.
///
/// @param id together with `secret`, a token of `pgbaton token join`
/// @param dryRun whether to only check the request
public record AdmissionRequest(String id, String secret, Applicant applicant, boolean dryRun) {

    /// The host that wants to join.
    ///
    /// @param layout the PostgreSQL version and the paths that all nodes of the cluster must share
    /// @param nonce a secret of this host, with which it can repeat the request
    public record Applicant(ClusterId cluster, String host, String layout, String nonce) {}

    @Override
    public String toString() {
        return "AdmissionRequest[" + id + "]";
    }
}
