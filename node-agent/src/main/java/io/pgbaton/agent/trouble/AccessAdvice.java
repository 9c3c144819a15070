package io.pgbaton.agent.trouble;

import java.util.Locale;

/// Suggests a fix for a failed connection, based on its error.
final class AccessAdvice {

    private AccessAdvice() {}

    static String of(String sqlState, String why) {
        String said = why.toLowerCase(Locale.ROOT);
        if (said.contains("a different server")) {
            return "correct the host and port in conninfo, then reload the agent";
        }
        if (said.contains("does not resolve")) {
            return "correct the host name in conninfo or in DNS";
        }
        if (said.contains("does not support tls")) {
            return "give the server a certificate: pgbaton node enrol --postgres";
        }
        if (said.contains("certificat") || said.contains("ssl") || said.contains("pkix")) {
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
