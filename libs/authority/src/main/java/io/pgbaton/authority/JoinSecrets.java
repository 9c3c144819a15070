package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/// Creates and checks the secrets of [JoinTokens] and [SharedJoinTokens]. Only their hashes are stored.
final class JoinSecrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private JoinSecrets() {}

    static JoinToken newToken(CaDirectory directory) {
        directory.requireCaHost();
        String authority = JoinToken.fingerprint(PemFile.certificate(directory.certificates()));
        try {
            return new JoinToken(Files.readString(directory.issuer()).strip(), authority, random(8), random(32));
        } catch (IOException e) {
            throw new CredentialsException("failed to create a join token: " + e.getMessage());
        }
    }

    /// Whether `id` has the form of a token's ID, and is therefore safe as a file name.
    static boolean isId(String id) {
        return id.matches("[0-9a-f]{16}");
    }

    /// Compares in constant time.
    static boolean matches(String storedHash, String secret) {
        return MessageDigest.isEqual(
                storedHash.getBytes(StandardCharsets.US_ASCII), hash(secret).getBytes(StandardCharsets.US_ASCII));
    }

    static String random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static String hash(String secret) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
