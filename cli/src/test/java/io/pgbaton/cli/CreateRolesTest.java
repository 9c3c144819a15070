package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the SQL, connection options and errors of `primary register --create-roles`.
class CreateRolesTest {

    @TempDir
    private Path directory;

    private Run register(String conf, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), conf);
        List<String> all = new ArrayList<>(List.of("primary", "register", "-f", file.toString()));
        all.addAll(List.of(arguments));
        return Run.of(all.toArray(String[]::new));
    }

    private static String grantsIn(String sql) {
        // The script wraps a version-dependent grant in a condition.
        String unwrapped = sql.replaceAll("SELECT '(GRANT [^']*)' WHERE .*", ";$1;");
        return Arrays.stream(
                        unwrapped.replaceAll("--[^\n]*", "").replace("\"", "").split(";"))
                .map(statement -> statement.replaceAll("\\s+", " ").strip())
                .filter(statement -> statement.startsWith("GRANT"))
                .reduce("", (one, other) -> one + other + ";\n");
    }

    @Test
    void grantsMatchDocumentation() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "installation", "agents.md"));
        String block = page.substring(page.indexOf("CREATE ROLE pgbaton LOGIN REPLICATION"));

        Run run = register("conninfo='user=pgbaton dbname=postgres'", "--create-roles", "--dry-run");

        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(grantsIn(run.out())).isNotEmpty().isEqualTo(grantsIn(block.substring(0, block.indexOf("```"))));
    }

    @Test
    void quotesNamesAndCreatesSeparateReplicationRole() throws IOException {
        Run run = register(
                "conninfo='host=db user=\"Agent\" password=secret'\nreplication_user = 'o''brien'",
                "--create-roles",
                "--dry-run");

        assertThat(run.out())
                .contains("ALTER ROLE \"\"\"Agent\"\"\" LOGIN REPLICATION;")
                .contains("SELECT 'CREATE ROLE \"o''brien\" LOGIN REPLICATION' WHERE NOT EXISTS", "'o''brien') \\gexec")
                .doesNotContain("secret");
    }

    @Test
    void acceptsConninfoUri() throws IOException {
        Run run = register("conninfo='postgresql://agent:secret@db:5433/app'", "--create-roles", "--dry-run", "--json");

        assertThat(run.out())
                .contains("ALTER ROLE \\\"agent\\\" LOGIN REPLICATION;")
                .doesNotContain("secret");
    }

    @Test
    void rejectsConninfoWithoutUser() throws IOException {
        Run run = register("conninfo='host=db password=secret'", "--create-roles");

        assertThat(run.err())
                .contains("conninfo has no user")
                .doesNotContain("secret")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void unreachableServerExitsWith6() throws IOException {
        Run run = register(
                "conninfo='user=pgbaton dbname=postgres'",
                "--create-roles",
                "--superuser-conninfo",
                "host=127.0.0.1 port=" + ClosedPort.FIRST.number() + " user=postgres");

        assertThat(run.err())
                .startsWith("pgbaton: failed to create the roles: ")
                .contains("127.0.0.1", "sudo -u postgres", "--superuser-conninfo")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.CONNECTION);
    }

    @Test
    void superuserOptionRequiresCreateRoles() throws IOException {
        Run run = register("conninfo='user=pgbaton'", "-S", "postgres");

        assertThat(run.err())
                .contains("--superuser and --superuser-conninfo require --create-roles")
                .hasLineCount(1);
    }
}
