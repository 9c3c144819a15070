package io.pgbaton.fleet.run;

import io.pgbaton.fleet.plan.FleetPlan;

/// Generates `postgresql.conf` and `pg_hba.conf` for the sandbox's servers. The port and the server log are passed
/// at startup, because all nodes of a cluster are clones of one data directory.
public final class PostgresConf {

    /// Differences from PostgreSQL's defaults:
    ///
    /// - `wal_log_hints`, `wal_keep_size` and `max_wal_senders` are required (docs/installation/agents.md).
    /// - `password_encryption` is the default from PostgreSQL 14 on.
    /// - `max_wal_size` and `shared_buffers` let many servers share one small machine.
    /// - Unix sockets are disabled because a deep directory exceeds their path limit of 107 bytes.
    private static final String SETTINGS = """
            unix_socket_directories = ''
            password_encryption = 'scram-sha-256'
            wal_log_hints = on
            max_wal_senders = 12
            wal_keep_size = '256MB'
            max_wal_size = '256MB'
            shared_buffers = '32MB'
            log_line_prefix = '%m [%p] %q%u@%d '
            """;

    /// The files are outside the data directory, so that each clone has its own certificate.
    private static final String TLS = """
            ssl = on
            ssl_cert_file = '../credentials/tls.crt'
            ssl_key_file = '../credentials/tls.key'
            """;

    /// All connections, including replication, require authentication.
    private static final String ACCESS = """
            host all         all clients scram-sha-256
            host replication all clients scram-sha-256
            """;

    private PostgresConf() {}

    /// Returns settings without a node-specific address, because all nodes of a cluster share them.
    public static String settings(FleetPlan plan) {
        return "listen_addresses = '" + plan.addresses().listen() + "'\n" + SETTINGS + (plan.secured() ? TLS : "");
    }

    /// Returns the contents of `pg_hba.conf`. A secured fleet allows only TLS connections.
    public static String hba(FleetPlan plan) {
        String hba = ACCESS.replace("clients", plan.addresses().clients());
        return plan.secured() ? hba.replace("host ", "hostssl ") : hba;
    }
}
