package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.run.FaultTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Client authentication and the agents' passwords across changes of the primary.
@Tag("readiness")
class ClientAccessTest {

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2", "--agent=allowed_auth_methods=map");

    private static final ShopCluster shop = new ShopCluster(sandbox);

    @BeforeAll
    static void createShop() throws Exception {
        shop.create();
    }

    @BeforeEach
    void restoreCluster() throws Exception {
        sandbox.restore();
    }

    @Test
    void managedRulesReachEveryNodeAndSpareTheAgents(@TempDir Path directory) throws Exception {
        String original = Files.readString(shop.file(2, "pg_hba.conf"));
        Path rules = Files.writeString(
                directory.resolve("rules"),
                "\uFEFFhost\tall pgbaton all md5 # tests\r\nhost all,replication all all reject\r\n");
        Path maps = Files.writeString(directory.resolve("maps"), "staff deploy shop_app\n");
        shop.host(3).kill(FaultTarget.HOST);
        eventually(() -> assertThat(sandbox.succeeds("cluster hba apply orders --dry-run " + rules))
                .containsPattern("(?m)^  pg_hba.conf: \\+ host all pgbaton all md5$"));
        assertThat(shop.admitsApplication(1)).isTrue();

        sandbox.succeeds("cluster hba apply orders " + rules + " --ident " + maps);
        assertThat(List.of(1, 2)).noneMatch(shop::admitsApplication);
        shop.host(3).start();
        sandbox.awaitArmed();
        eventually(() -> assertThat(shop.admitsApplication(3)).isFalse());
        assertThat(shop.file(3, "pg_ident.conf")).content().contains("staff deploy shop_app");
        sandbox.succeeds("standby switchover --cluster orders --to n3");
        sandbox.awaitArmed();

        assertThat(sandbox.succeeds("cluster hba show orders")).contains("revision 1", "all reject");
        sandbox.succeeds("cluster hba rollback orders");
        assertThat(List.of(1, 2, 3)).allMatch(shop::admitsApplication);
        assertThat(shop.file(2, "pg_hba.conf")).hasContent(original);
        assertThat(sandbox.succeeds("cluster hba history orders")).contains("revision 2", "pg_ident.conf: - staff");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        host all all all trust            | allowed_auth_methods
        host all all 10.0.0.0/99 md5      | rule 1 of pg_hba.conf: invalid CIDR mask
        host all @/etc/passwd all md5     | refers to another file
        """)
    void badRuleChangesNothing(String rule, String message, @TempDir Path directory) throws Exception {
        String command = "cluster hba apply orders " + Files.writeString(directory.resolve("rules"), rule);
        assertThat(List.of(shop.fails(command + " --dry-run"), shop.fails(command)))
                .allSatisfy(text -> assertThat(text).contains(message));
        assertThat(shop.file(1, "pg_hba.conf")).content().doesNotContain(rule);
    }

    @Test
    void switchoverNeedsReplicationAccessOnItsTarget() throws Exception {
        try (var _ = shop.edit(2, "pg_hba.conf", text -> text.replaceAll(".*replication.*", ""))) {
            shop.fails("cluster matrix orders");
            for (String option : List.of(" --dry-run", "")) {
                assertThat(shop.fails("standby switchover --cluster orders --to n2" + option))
                        .contains("n2 rejects", "hostssl replication");
            }
            sandbox.succeeds("standby switchover --cluster orders");
            assertThat(shop.primary()).isEqualTo(3);
        }
    }

    @Test
    void ruleOnPrimaryAloneIsReportedBeforeAndAfterFailover() throws Exception {
        try (var _ = shop.append(1, "pg_hba.conf", "host shop shop_app 127.0.0.9/32 scram-sha-256")) {
            assertThat(shop.fails("cluster what-if orders")).contains("127.0.0.9/32");
            Term before = sandbox.view().term();
            shop.host(1).kill(FaultTarget.POSTMASTER);
            eventually(() -> assertThat(sandbox.view().term().isAbove(before)).isTrue());
            sandbox.awaitArmed();
            assertThat(shop.primary()).as("a crash is repaired in place").isOne();

            shop.host(1).kill(FaultTarget.HOST);
            eventually(() -> assertThat(
                            sandbox.pgbaton("cluster", "what-if", "orders").output())
                    .contains("warning: n" + shop.primary() + " rejects clients"));
            shop.host(1).start();
            sandbox.awaitArmed();
            assertThat(shop.fails("cluster show orders")).contains("rejects clients");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "on"})
    void expiredPasswordAllowsFailoverAndRecovery(String synchronousMode) throws Exception {
        sandbox.succeeds("cluster policy set orders synchronous_mode=" + synchronousMode);
        eventually(() -> assertThat(sandbox.query(shop.node(1), "SELECT sync_state FROM pg_stat_replication"))
                .containsOnly(synchronousMode.equals("on") ? "quorum" : "async"));
        shop.sql(1, "ALTER ROLE baton VALID UNTIL '2020-01-01'");
        assertThat(shop.fails("cluster what-if orders")).contains("password expired");

        shop.host(1).kill(FaultTarget.POSTMASTER);
        eventually(() -> assertThat(shop.primary()).isNotEqualTo(1));
        shop.sql(shop.primary(), "SET synchronous_commit = local", "ALTER ROLE baton VALID UNTIL 'infinity'");

        sandbox.awaitArmed();
        sandbox.succeeds("cluster policy reset orders");
    }

    @Test
    void rotationKeepsStreamsAndReachesLateNodes() throws Exception {
        String streams = "SELECT pid FROM pg_stat_replication WHERE state = 'streaming' ORDER BY 1";
        String oldEntries = Files.readString(sandbox.passfile());
        List<String> before = sandbox.query(shop.node(1), streams);
        shop.sql(3, "SELECT pg_wal_replay_pause()");

        String output =
                sandbox.succeeds("cluster rotate-password orders") + sandbox.succeeds("cluster rotate-password orders");

        String password = Files.readAllLines(sandbox.passfile()).stream()
                .filter(line -> line.contains(":" + sandbox.serverPort(1) + ":"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*:", "");
        DriverManager.getConnection(sandbox.serverUrl(1), "baton", password).close();
        assertThatThrownBy(() -> DriverManager.getConnection(sandbox.serverUrl(1), "baton", "least-privilege"))
                .hasMessageContaining("password authentication failed");
        assertThat(output + sandbox.view() + sandbox.succeeds("cluster event orders"))
                .doesNotContain(password);
        assertThat(sandbox.query(shop.node(1), streams)).isEqualTo(before);
        sandbox.succeeds("cluster matrix orders");
        shop.sql(3, "SELECT pg_wal_replay_resume()");

        // a node that joins later has only the first password
        Files.delete(sandbox.agentState(2).resolve("passwords"));
        Files.writeString(sandbox.passfile(), oldEntries);
        sandbox.succeeds("node reinit --cluster orders --node-id 2");
        sandbox.awaitArmed();
        shop.host(1).kill(FaultTarget.POSTMASTER);
        eventually(() -> assertThat(shop.primary()).isNotEqualTo(1));
        sandbox.awaitArmed();
    }
}
