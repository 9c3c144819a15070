package io.pgbaton.credentials.renewal;

/// The body of `POST /api/v1/credentials/control`, which adds a control host.
///
/// @param nonce a secret of that host, with which it can repeat the request
public record ControlHostRequest(String id, String secret, String host, String nonce, boolean dryRun) {
    @Override
    public String toString() {
        return "ControlHostRequest[" + id + "]";
    }
}
