package io.pgbaton.fleet.plan;

/// One server and its agent. `number` is its `node_id` within the cluster, `host` the address of both.
public record NodePlan(String cluster, int number, String host, Ports ports) {

    /// The ports of PostgreSQL, of the agent's HTTP API, and of the agent's peer listener.
    public record Ports(int postgres, int agent, int peers) {}

    public String name() {
        return "n" + number;
    }

    /// Returns the name that users see, such as `orders/n1`.
    public String label() {
        return cluster + "/" + name();
    }

    public int postgresPort() {
        return ports.postgres();
    }

    public int agentPort() {
        return ports.agent();
    }

    /// Returns the libpq connection string of the server, without a password.
    public String conninfo(String user, String database) {
        return "host=" + host + " port=" + postgresPort() + " user=" + user + " dbname=" + database
                + " connect_timeout=2";
    }

    public String jdbcUrl(String database) {
        return "jdbc:postgresql://" + host + ":" + postgresPort() + "/" + database;
    }
}
