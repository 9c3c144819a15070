package io.pgbaton.cli.security;

import io.pgbaton.credentials.CredentialsDirectory;
import java.util.List;
import java.util.stream.Stream;

/// The settings that make PostgreSQL use the node's certificate. They point to the files that the agent renews,
/// because every clone would carry a copy in the data directory to a standby.
public record PostgresTls(CredentialsDirectory directory, List<String> roles) {

    /// Returns the lines for postgresql.conf.
    public List<String> settings() {
        return List.of(
                "ssl = on",
                "ssl_cert_file = '" + directory.certificate() + "'",
                "ssl_key_file = '" + directory.key() + "'",
                "ssl_ca_file = '" + directory.authorities() + "'",
                "ssl_crl_file = '" + directory.revoked() + "'");
    }

    /// Returns the lines for pg_hba.conf, which must precede all other lines for these roles. They require a
    /// certificate from the fleet's CA in addition to the password, except on the server's own host: an expired
    /// certificate must not lock the agent out.
    public List<String> hba() {
        return roles.stream()
                .flatMap(role -> Stream.of("all", "replication")
                        .flatMap(database -> Stream.of(
                                "host " + database + " " + quoted(role) + " samehost scram-sha-256",
                                "hostssl " + database + " " + quoted(role) + " all scram-sha-256 clientcert=verify-ca",
                                "host " + database + " " + quoted(role) + " all reject")))
                .toList();
    }

    private static String quoted(String role) {
        return '"' + role.replace("\"", "\"\"") + '"';
    }
}
