package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class ReadOnlyPrimaryTest {

    /// A read replica with `default_transaction_read_only` keeps the setting when it is promoted.
    @Test
    void reportsReadOnlyPrimaryUntilItIsWritable(TestCluster cluster) {
        TestNode node = cluster.node(1);
        node.server.initdb("max_connections = 100", "default_transaction_read_only = on");
        cluster.firstPrimary(node);

        assertThat(cluster.awaitEvent(1, EventKind.SERVER_DEGRADED))
                .satisfies(outcome -> assertThat(outcome.data()).containsEntry("reason", Reason.WRITE_REFUSED.name()))
                .satisfies(outcome -> assertThat(outcome.details()).contains("default_transaction_read_only is on"));

        node.set("default_transaction_read_only = off");
        cluster.awaitEvent(1, EventKind.SERVER_RESTORED);
    }
}
