package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import java.util.Map;
import java.util.Optional;

/// The roles and the server that an agent.conf specifies. `login` is the user in `conninfo`, and `replication` is
/// usually the same role.
public record AgentRoles(String login, String replication, String database, String port) {

    static AgentRoles of(AgentConf conf) {
        String conninfo = conf.setting("conninfo")
                .orElseThrow(() ->
                        CommandFailed.badConfig(conf.file() + " has no conninfo, which specifies the role to create"));
        Map<String, String> parameters = conf.keywordsOf(conninfo);
        String login = Optional.ofNullable(parameters.get("user"))
                .orElseThrow(() -> CommandFailed.badConfig(
                        conf.file() + ": conninfo has no user, which specifies the role to create"));
        return new AgentRoles(
                login,
                conf.setting("replication_user").orElse(login),
                parameters.getOrDefault("dbname", login),
                parameters.getOrDefault("port", "5432"));
    }

    /// Returns a connection string for the local socket, as `superuser` or else as the current user.
    String localConninfo(Optional<String> superuser) {
        return "dbname=" + quote(database) + " port=" + quote(port)
                + superuser.map(user -> " user=" + quote(user)).orElse("");
    }

    private static String quote(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
