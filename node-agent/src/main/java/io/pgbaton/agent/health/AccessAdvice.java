package io.pgbaton.agent.health;

import java.util.Locale;

/// Suggests a fix for a failed connection, based on its error.
final class AccessAdvice {

    /// Does not suggest `superuser_reserved_connections`, which leaves fewer connections for the agent's role
    /// unless it is a superuser. The server's version may be unknown while the agent cannot connect.
    static final String NO_FREE_CONNECTION = "Check which clients hold the connections, or raise max_connections."
            + " On PostgreSQL 16 and later, set reserved_connections and grant pg_use_reserved_connections to the"
            + " agent's role.";

    private AccessAdvice() {}

    static String of(String sqlState, String error) {
        String message = error.toLowerCase(Locale.ROOT);
        if (message.contains("a different server")) {
            return "correct the host and port in conninfo, then reload the agent";
        }
        if (message.contains("does not resolve")) {
            return "correct the host name in conninfo or in DNS";
        }
        if (message.contains("does not support tls")) {
            return "give the server a certificate: pgbaton node enrol --postgres";
        }
        if (message.contains("certificat") || message.contains("ssl") || message.contains("pkix")) {
            return "renew the certificate, or correct sslrootcert and sslmode in conninfo";
        }
        if (sqlState.startsWith("28") || sqlState.startsWith("08")) {
            return "check pg_hba.conf, the role, the password, and the host and port in conninfo";
        }
        return sqlState.equals("42501")
                ? "restore the role's privileges: pgbaton primary register --create-roles"
                : "check what blocks the agent's sessions (\\drds, locks, the server log)";
    }
}
