package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.nio.file.Path;
import java.util.Optional;

/// Renders the agent.conf that `adopt` writes for a node.
record AgentConfText(Deployment deployment, Survey survey) {

    static final String MARK = "# Made by pgbaton adopt";

    /// The settings that repmgr.conf has no equivalent for.
    record Deployment(
            Path source,
            String cluster,
            Kafka kafka,
            String httpListen,
            AgentSecurity security,
            Optional<Path> passfile) {

        /// Whether the agent is reachable only from this host.
        boolean isLoopback() {
            return CertificateHosts.isLoopback(httpListen.replaceFirst(":\\d+$", ""));
        }
    }

    /// `conf` is the file with authentication and TLS settings, or empty if there is none.
    record Kafka(String bus, String conf) {}

    String text() {
        return write(deployment.security().secret());
    }

    /// Returns the text with the secret masked, for display.
    String redacted() {
        return write(deployment.security().secret().isEmpty() ? "" : "…");
    }

    private String write(String secret) {
        StringBuilder text = new StringBuilder();
        text.append(MARK)
                .append(" from ")
                .append(deployment.source())
                .append("; see conf/agent.conf for all settings\n\n");
        setting(text, "cluster", deployment.cluster(), "");
        setting(text, "bus", deployment.kafka().bus(), "");
        if (!deployment.kafka().conf().isEmpty()) {
            setting(text, "include", deployment.kafka().conf(), "");
        }
        setting(text, "http_listen", deployment.httpListen(), "");
        deployment.passfile().ifPresent(file -> setting(text, "passfile", file.toString(), ""));
        AgentSecurity security = deployment.security();
        security.credentials()
                .ifPresent(folder -> setting(
                        text,
                        "credentials",
                        folder.toString(),
                        security.createdByJoin() ? AgentSecurity.CREATED_MARKER : ""));
        if (security.insecure()) {
            setting(text, "insecure", "yes", "  # allows remote access to this agent without certificates");
        }
        if (!secret.isEmpty()) {
            setting(text, "cluster_secret", secret, "");
        } else if (security.credentials().isEmpty()) {
            text.append("# Must be the same on every node and at least 16 characters long\n#cluster_secret=''\n");
        }
        text.append('\n');
        survey.settings().taken().forEach(one -> setting(text, one.name(), one.value(), note(one)));
        return text.toString();
    }

    /// Whether the node will verify other servers' certificates. It does so if it has credentials, unless conninfo
    /// sets `sslmode`.
    boolean requiresServerCertificates() {
        return deployment.security().credentials().isPresent()
                && survey.settings().taken().stream()
                        .anyMatch(one ->
                                one.name().equals("conninfo") && !one.value().contains("sslmode"));
    }

    private static String note(Survey.Setting setting) {
        return setting.note().equals("repmgr.conf") ? "" : "  # " + setting.note();
    }

    private static void setting(StringBuilder text, String name, String value, String note) {
        if (value.contains("\n") || value.contains("\r")) {
            throw CommandFailed.badConfig(name + " contains a line break, which agent.conf cannot hold: remove it");
        }
        text.append(name + "=" + AgentConf.quoted(value) + note + "\n");
    }
}
