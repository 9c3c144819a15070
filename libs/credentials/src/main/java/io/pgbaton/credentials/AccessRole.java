package io.pgbaton.credentials;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The role of an authenticated user. Each role includes the permissions of the roles before it.
public enum AccessRole {
    /// Read-only access.
    VIEWER,
    /// Reversible actions that lose no data: switchover, pause, clone, rejoin and silence.
    OPERATOR,
    /// Full access.
    ADMIN;

    public boolean includes(AccessRole needed) {
        return compareTo(needed) >= 0;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<AccessRole> named(String word) {
        return Arrays.stream(values())
                .filter(role -> role.word().equalsIgnoreCase(word))
                .findFirst();
    }
}
