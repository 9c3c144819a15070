package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.CredentialsException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;

/// A token of `pgbaton security join`, which enrolls one node, or of `pgbaton token join`, which admits hosts.
///
/// @param issuer the comma-separated URLs of the failover service that accepts it
/// @param authority the SHA-256 fingerprint of the CA certificate, with which a new host authenticates the service
public record JoinToken(String issuer, String authority, String id, String secret) {

    private static final String PREFIX = "pgbaton-join.";

    /// Returns the token as a single word.
    public String encoded() {
        String text = String.join(" ", issuer, authority, id, secret);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    public static JoinToken parse(String encoded) {
        String word = encoded.strip();
        if (word.startsWith(PREFIX)) {
            try {
                byte[] text = Base64.getUrlDecoder().decode(word.substring(PREFIX.length()));
                String[] parts = new String(text, StandardCharsets.UTF_8).split(" ", -1);
                if (parts.length == 4) {
                    return new JoinToken(parts[0], parts[1], parts[2], parts[3]);
                }
            } catch (IllegalArgumentException e) {
                // reported below without the cause, which could quote the secret
            }
        }
        throw new CredentialsException(
                "the join token is invalid or truncated: run `pgbaton security join CLUSTER NODE` to create one; it starts with "
                        + PREFIX);
    }

    /// Returns the SHA-256 fingerprint of a CA certificate.
    public static String fingerprint(X509Certificate authority) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(authority.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to encode a parsed certificate", e);
        }
    }

    @Override
    public String toString() {
        return "JoinToken[" + id + " of " + issuer + "]";
    }
}
