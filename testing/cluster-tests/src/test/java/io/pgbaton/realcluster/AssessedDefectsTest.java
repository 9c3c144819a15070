package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.plan.Secrets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Defects that the control plane derives from the reports of several agents.
@Tag("readiness")
class AssessedDefectsTest {

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2", "--agent=use_replication_slots=true");

    private static final ShopCluster shop = new ShopCluster(sandbox);

    @Test
    void standbyWithoutFreeSlotsIsUnfit() throws Exception {
        shop.sql(2, """
                SELECT pg_create_physical_replication_slot('taken_' || n)
                  FROM generate_series(1, current_setting('max_replication_slots')::int
                                          - (SELECT count(*) FROM pg_replication_slots) - 1) AS n""");
        try {
            assertSwitchoverRefused("free replication slots for 2 standbys; increase max_replication_slots");
        } finally {
            shop.sql(
                    2,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name ~ '^taken'");
        }
    }

    @Test
    void standbyWithoutFreeWalSendersIsUnfit() throws Exception {
        Properties login = sandbox.fleet().login().postgres(Secrets.SUPERUSER);
        login.putAll(Map.of(
                "replication", "database",
                "assumeMinServerVersion", "13",
                "preferQueryMode", "simple"));
        int senders = Integer.parseInt(
                sandbox.query(shop.node(2), "SHOW max_wal_senders").getFirst());
        List<Connection> clients = new ArrayList<>();
        try {
            while (clients.size() < senders - 1) {
                eventually(() -> clients.add(DriverManager.getConnection(sandbox.serverUrl(2), login)));
            }
            assertSwitchoverRefused("free WAL senders for 2 standbys; increase max_wal_senders");
        } finally {
            for (Connection client : clients) {
                client.close();
            }
        }
    }

    @Test
    void defectThatPrimaryHasTooIsOnlyWarning() throws Exception {
        shop.sql(
                1,
                "CREATE DATABASE regional",
                "UPDATE pg_database SET datcollate = 'xx_XX.UTF-8' WHERE datname = 'regional'");
        try {
            eventually(() -> assertThat(sandbox.succeeds("standby switchover --cluster orders --to n2 --dry-run"))
                    .contains("n2 cannot open database regional"));
        } finally {
            shop.sql(1, "DROP DATABASE regional WITH (FORCE)");
        }
    }

    private static void assertSwitchoverRefused(String cause) {
        eventually(() -> assertThat(shop.fails("standby switchover --cluster orders --to n2 --dry-run"))
                .contains(cause));
    }
}
