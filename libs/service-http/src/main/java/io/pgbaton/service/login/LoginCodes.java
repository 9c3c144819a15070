package io.pgbaton.service.login;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Short codes that replace tokens in login links. A code is valid once, for ten minutes, and only on the instance
/// that issued it. A token has at most one code at a time.
public final class LoginCodes {

    public static final Duration LIFETIME = Duration.ofMinutes(10);

    private static final int RANDOM_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, IssuedCode> codes = new HashMap<>();

    private record IssuedCode(String token, long since) {

        boolean isExpired(long nanos) {
            return nanos - since >= LIFETIME.toNanos();
        }

        @Override
        public String toString() {
            return "IssuedCode[since " + since + "]";
        }
    }

    /// `nanos` is a monotonic timestamp.
    public synchronized String issue(String token, long nanos) {
        codes.values()
                .removeIf(issued -> issued.isExpired(nanos) || issued.token().equals(token));
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        String code = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        codes.put(code, new IssuedCode(token, nanos));
        return code;
    }

    /// Returns the token for a code. If several callers present the same code, only one succeeds.
    public synchronized Optional<String> redeem(String code, long nanos) {
        return Optional.ofNullable(codes.remove(code))
                .filter(issued -> !issued.isExpired(nanos))
                .map(IssuedCode::token);
    }
}
