package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/// The cluster `orders` of a sandbox, with an application's database and with agents that use the documented role.
record ShopCluster(Sandbox sandbox) {

    void create() throws IOException, InterruptedException {
        Files.writeString(sandbox.passfile(), ScenarioCluster.PASSFILE_ENTRY, StandardOpenOption.APPEND);
        new ScenarioCluster(sandbox, sandbox.fleet(), plan(), major()).switchesToDocumentedRole();
        sql(1, "CREATE ROLE shop_app LOGIN PASSWORD 'shop'", "CREATE DATABASE shop OWNER shop_app");
        inShop("CREATE TABLE item AS SELECT i, md5(i::text) AS name FROM generate_series(1, 200000) AS i");
    }

    int major() throws IOException {
        return Integer.parseInt(Files.readString(file(1, "PG_VERSION")).strip());
    }

    ClusterPlan plan() {
        return sandbox.fleet().plan().clusters().getFirst();
    }

    NodePlan node(int number) {
        return plan().nodes().get(number - 1);
    }

    Host host(int number) {
        return sandbox.fleet().host(node(number));
    }

    int primary() {
        return sandbox.fleet().servers().requirePrimary(plan()).number();
    }

    Path file(int node, String name) {
        return sandbox.dataDirectory(node).resolve(name).normalize();
    }

    void sql(int node, String... statements) {
        servers().execute(node(node), "postgres", List.of(statements));
    }

    void inShop(String... statements) {
        servers().execute(node(primary()), "shop", List.of(statements));
    }

    private ServerClient servers() {
        return new ServerClient(sandbox.fleet().login(), Duration.ofMinutes(1));
    }

    List<String> onAll(String sql) {
        return plan().nodes().stream()
                .map(node -> sandbox.query(node, sql).getFirst())
                .toList();
    }

    /// Edits a file and reloads the server. Closing the result undoes both.
    AutoCloseable edit(int node, String name, UnaryOperator<String> change) throws IOException {
        String before = Files.readString(file(node, name));
        write(node, name, change.apply(before));
        return () -> write(node, name, before);
    }

    private void write(int node, String name, String text) throws IOException {
        // The server may still be reading the file for the previous reload.
        Path next = Files.copy(file(node, name), file(node, name + ".next"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(next, text);
        Files.move(next, file(node, name), StandardCopyOption.ATOMIC_MOVE);
        if (name.endsWith("agent.conf")) {
            restartAgent(node);
        } else {
            sql(node, "SELECT pg_reload_conf()");
        }
    }

    private void restartAgent(int node) throws IOException {
        Path pid = sandbox.agentState(node).resolve("agent.pid");
        String before = Files.readString(pid);
        String now = sandbox.query(node(node), "SELECT now()").getFirst();
        host(node).reload();
        Sandbox.eventually(() -> {
            assertThat(Files.readString(pid)).isNotEqualTo(before);
            assertThat(sandbox.query(
                            node(node),
                            "SELECT backend_start > '" + now
                                    + "' FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'"))
                    .hasSizeGreaterThan(2)
                    .containsOnly("t");
        });
    }

    AutoCloseable append(int node, String name, String line) throws IOException {
        return edit(node, name, text -> text + line + "\n");
    }

    boolean admitsApplication(int node) {
        try (Connection _ = DriverManager.getConnection(
                sandbox.serverUrl(node).replaceFirst("postgres$", "shop"), "shop_app", "shop")) {
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    /// Runs a CLI command that must fail, and returns everything that it printed.
    String fails(String command) throws IOException, InterruptedException {
        Sandbox.Result result = sandbox.pgbaton(command.split(" ", -1));
        assertThat(result.status()).as("%s: %s", command, result.output()).isNotZero();
        return result.output() + result.errors();
    }
}
