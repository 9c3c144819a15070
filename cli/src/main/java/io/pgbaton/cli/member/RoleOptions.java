package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--create-roles` option and its connection options.
public final class RoleOptions {

    @Option(
            names = "--create-roles",
            description =
                    "Create the roles named in this host's agent.conf, with only the privileges that the agent needs, and exit. Run this before starting the agents. With --dry-run, print the SQL")
    private boolean createRoles;

    @Option(
            names = {"-S", "--superuser"},
            paramLabel = "USER",
            description = "Superuser that creates the roles over the local socket (default: the current user)")
    private @Nullable String superuser;

    @Option(
            names = "--superuser-conninfo",
            paramLabel = "CONNINFO",
            description =
                    "Connection string for creating the roles. Omit the password; psql reads it from the password file")
    private @Nullable String conninfo;

    public boolean isRequested() {
        if (!createRoles && (superuser != null || conninfo != null)) {
            throw CommandFailed.badConfig(
                    "--superuser and --superuser-conninfo require --create-roles: no other operation connects to PostgreSQL");
        }
        return createRoles;
    }

    /// The result for `--json`. `sql` is the script, which is not run in a dry run.
    record Created(String login, String replication, String database, String sql, boolean dryRun) {}

    public ExitCode create(Session session, RequestOptions options) {
        AgentConf conf = session.requiredAgentConf();
        AgentRoles roles = AgentRoles.of(conf);
        String script = new RoleScript(roles).sql();
        Created result = new Created(roles.login(), roles.replication(), roles.database(), script, options.isDryRun());
        if (options.isDryRun()) {
            session.screen().out().print(options.isJson() ? JsonText.of(result) + "\n" : script);
            return ExitCode.SUCCESS;
        }
        String program = conf.setting("pg_bindir")
                .map(directory -> Path.of(directory).resolve("psql").toString())
                .orElse("psql");
        new Psql(program, conninfo == null ? roles.localConninfo(Optional.ofNullable(superuser)) : conninfo)
                .run(script);
        if (options.isJson()) {
            session.printJson(result);
            return ExitCode.SUCCESS;
        }
        String replicationRole = roles.login().equals(roles.replication()) ? "" : " and " + roles.replication();
        session.print(
                "done: created " + roles.login() + replicationRole
                        + " with the privileges that the agent needs in " + roles.database()
                        + ". Set a password (\\password in psql), add it to the password file on every node, then start the agent");
        return ExitCode.SUCCESS;
    }
}
