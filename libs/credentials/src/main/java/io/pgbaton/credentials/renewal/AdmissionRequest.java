package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/v1/credentials/admit`, which asks for a place in a cluster.
///
/// @param id together with `secret`, a token of `pgbaton token join`
/// @param dryRun whether to only check the request
public record AdmissionRequest(String id, String secret, Applicant applicant, boolean dryRun) {

    /// The host that wants to join.
    ///
    /// @param layout the PostgreSQL version and the paths that all nodes of the cluster must share
    /// @param nonce a secret of this host, with which it can repeat the request
    /// @param aliases further names for its certificate, such as a virtual address
    public record Applicant(
            ClusterId cluster,
            String host,
            String layout,
            String nonce,
            @Nullable List<String> aliases) {

        /// The layout of a node without a server.
        public static final String WITNESS = "no server";

        public List<String> names() {
            return Stream.concat(Stream.of(host), Stream.ofNullable(aliases).flatMap(List::stream))
                    .distinct()
                    .toList();
        }
    }

    @Override
    public String toString() {
        return "AdmissionRequest[" + id + "]";
    }
}
