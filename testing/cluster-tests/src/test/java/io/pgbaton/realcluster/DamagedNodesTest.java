package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Damages running nodes, and waits for the monitor's findings. Nothing requests an inspection before they are open.
@Tag("readiness")
class DamagedNodesTest {

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2");

    private final ShopCluster shop = new ShopCluster(sandbox);
    private final List<Damage> damages = new ArrayList<>();

    private record Damage(String cause, String fix, AutoCloseable repair) {}

    @Test
    void everyDamageIsReportedUntilItsRepair() throws Exception {
        prepareWithLegitimateDifferences();
        assertFit();
        invalidTlsSettingsPreventRestart();
        Term term = sandbox.view().term();

        damagePrimary();
        damageService(2);
        damageStart(3);
        assertThat(damages).hasSizeGreaterThanOrEqualTo(15);
        eventually(() -> {
            List<String> open = findings();
            assertThat(damages)
                    .filteredOn(damage -> open.stream()
                            .noneMatch(details -> details.contains(damage.cause()) && details.contains(damage.fix())))
                    .as("%s", open)
                    .isEmpty();
        });

        assertThat(shop.fails("doctor")).contains("node_unfit", "pg_hba.conf");
        assertThat(shop.fails("cluster what-if orders")).contains("is not fit to be the primary");
        assertThat(sandbox.pgbaton("fleet", "show", "--not-ready").output())
                .contains("orders would not survive a failover");
        assertThat(sandbox.get(sandbox.monitorUrl("/api/v1/fleet"))
                        .at("/clusters/0/score")
                        .asInt(-1))
                .isZero();
        assertThat(shop.fails("node service --cluster orders --node-id 3 --action=restart"))
                .contains("n3 lacks the library absent");
        for (String command : List.of("standby switchover", "cluster restart", "fleet drill")) {
            assertThat(shop.fails(command + " --cluster orders --dry-run"))
                    .containsPattern("n[23] (has|lacks|cannot|rejects|would not start)");
        }

        for (Damage damage : damages.reversed()) {
            damage.repair().close();
        }
        eventually(() -> assertThat(findings()).isEmpty());
        assertFit();
        assertThat(sandbox.view().term()).isEqualTo(term);
    }

    private void prepareWithLegitimateDifferences() throws Exception {
        shop.create();
        for (int node = 1; node <= 3; node++) {
            shell(
                    node,
                    "mkdir ../lib ../archive && cp "
                            + sandbox.query(shop.node(node), "SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'")
                                    .getFirst()
                            + "/dict_snowball.so ../lib/shop.so");
            shop.append(
                    node,
                    "postgresql.conf",
                    "dynamic_library_path = '$libdir:" + shop.file(node, "../lib") + "'\narchive_mode = on\nwork_mem = "
                            + node + "MB\narchive_command = 'cp %p " + shop.file(node, "../archive") + "/%f'");
        }
        sandbox.succeeds("cluster restart orders");
        sandbox.restore();
        for (int node = 1; node <= 3; node++) {
            shop.append(
                    node,
                    "pg_hba.conf",
                    "host shop shop_app " + (node == 1 ? "10.1.2.0 255.255.255.0" : "10.1.0.0/16")
                            + " scram-sha-256 # n" + node + "\nlocal all all peer map=staff");
        }
        shop.append(2, "pg_hba.conf", "host shop reports 10.9.0.0/16 scram-sha-256");
        shop.append(
                3,
                "postgresql.conf",
                "shared_buffers = 48MB\nhot_standby_feedback = on\nlog_min_duration_statement = 5s");
        shop.inShop(
                "CREATE FUNCTION stem(internal) RETURNS internal AS 'shop', 'dsnowball_init' LANGUAGE c",
                "CREATE COLLATION names (provider = icu, locale = 'de')",
                "CREATE INDEX ON item (name COLLATE names)");
    }

    private void invalidTlsSettingsPreventRestart() throws Exception {
        for (String line : List.of(
                "ssl_ecdh_curve = 'absent'", "ssl_max_protocol_version = 'TLSv1.1'", "ssl_ciphers = 'absent'")) {
            try (AutoCloseable _ = set(3, line)) {
                assertThat(shop.fails("node service --cluster orders --node-id 3 --action=restart --dry-run"))
                        .as(line)
                        .contains("n3 would not start correctly");
            }
        }
        assertFit();
    }

    private void damagePrimary() throws Exception {
        add(
                "n3 rejects clients that pg_hba.conf on n1 admits with \"host shop shop_app 10.7.0.9/32",
                "cluster hba apply",
                shop.append(1, "pg_hba.conf", "host shop shop_app 10.7.0.9/32 scram-sha-256"));
        add(
                "n2 rejects clients that pg_ident.conf",
                "add the line",
                shop.append(1, "pg_ident.conf", "staff deploy shop_app"));
        shell(1, "echo 'random_page_cost = 1.1' > tuning.conf");
        add("n2 lacks the included file tuning.conf", "copy the file", set(1, "include 'tuning.conf'"));

        add("n1 has archived nothing", "server log", set(1, "archive_command = 'exit 255'"));
        shop.inShop("UPDATE item SET name = 'x' WHERE i = 1", "SELECT pg_switch_wal()");
        add(
                "role baton, whose password expires at",
                "VALID UNTIL",
                sql(
                        "ALTER ROLE baton VALID UNTIL '" + Instant.now().plus(Duration.ofDays(3)) + "'",
                        "ALTER ROLE baton VALID UNTIL 'infinity'"));
        add(
                "n2 has another version of collation names in database shop",
                "REINDEX",
                sql(
                        "UPDATE pg_collation SET collversion = '1' WHERE collname = 'names'",
                        "ALTER COLLATION names REFRESH VERSION"));
    }

    private void damageService(int node) throws Exception {
        add(
                "n2 does not accept replication connections",
                "pg_hba.conf",
                shop.edit(node, "pg_hba.conf", text -> text.replaceAll(".*replication.*", "")));
        add(
                "n2 cannot run absent-backup of archive_command",
                "install the program",
                set(node, "archive_command = 'absent-backup push %p'"));
        add(
                "n2 has default_transaction_read_only = 'on'",
                "the primary's value",
                set(node, "default_transaction_read_only = true"));
        add("n2 has timezone = 'Asia/Tokyo'", "the primary's value", set(node, "timezone = 'Asia/Tokyo'"));
        add("n2 has fsync = 'off'", "the primary's value", set(node, "fsync = off"));
        add(
                "n2 lacks the library shop, which functions in database shop need",
                "install the extension",
                shell(node, "mv ../lib ../gone", "mv ../gone ../lib"));
        add(
                "n2 cannot use the tablespace",
                "mount",
                shell(node, "ln -s ../unmounted pg_tblspc/99999", "rm pg_tblspc/99999"));
        add(
                "n2 cannot run /absent/vip of role_change_command",
                "install the program",
                shop.append(node, "../agent.conf", "role_change_command = '/absent/vip up'"));
        add(
                "invalid authentication method",
                "correct that file",
                shop.append(node, "pg_hba.conf", "host all all 10.3.0.0/16 scarm"));
    }

    private void damageStart(int node) throws Exception {
        add(
                "n3 lacks the library absent of shared_preload_libraries",
                "install its package",
                set(node, "shared_preload_libraries = 'absent'"));
        add(
                "n3 would not start correctly: invalid value for parameter \"wal_buffers\"",
                "correct its configuration",
                set(node, "wal_buffers = lots"));
        add(
                "it cannot write to /absent/run",
                "create the directory",
                set(node, "unix_socket_directories = '/absent/run'"));
        add(
                "n3 cannot write to " + shop.file(node, "../archive"),
                "create or mount",
                shell(node, "mv ../archive ../gone", "mv ../gone ../archive"));
        add("its data directory has unsafe permissions", "chmod 0700", shell(node, "chmod 755 .", "chmod 700 ."));
        shell(node, "openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=n3 -keyout own.key -out own.crt");
        add("n3 has a certificate in own.crt that expires at", "renew it", set(node, "ssl_cert_file = 'own.crt'"));
        add(
                "n3 would not start correctly: could not access private key file",
                "correct that file",
                set(node, "ssl_key_file = 'absent.key'"));
    }

    private void assertFit() {
        eventually(() -> assertThat(sandbox.succeeds("cluster what-if orders")).doesNotContain("warning"));
        eventually(() -> assertThat(sandbox.succeeds("fleet show")).contains("| ready"));
    }

    private List<String> findings() throws Exception {
        return sandbox.get(sandbox.monitorUrl("/api/v1/findings")).findParents("finding").stream()
                .filter(finding -> finding.get("finding").asText().matches("node_unfit|node_at_risk"))
                .map(finding -> finding.get("details").asText())
                .toList();
    }

    private void add(String cause, String fix, AutoCloseable repair) {
        damages.add(new Damage(cause, fix, repair));
    }

    private AutoCloseable set(int node, String line) throws IOException {
        return shop.append(node, "postgresql.conf", line);
    }

    private AutoCloseable sql(String damage, String repair) {
        shop.inShop(damage);
        return () -> shop.inShop(repair);
    }

    private AutoCloseable shell(int node, String damage, String repair) {
        shell(node, damage);
        return () -> shell(node, repair);
    }

    private void shell(int node, String script) {
        ExternalCommand.run(
                Duration.ofMinutes(1),
                sandbox.fleet()
                        .data(shop.node(node))
                        .user()
                        .command(List.of("sh", "-ec", "cd " + sandbox.dataDirectory(node) + "; " + script)));
    }
}
