package io.pgbaton.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestLedgerTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");
    private static final NodeId NODE = new NodeId(2);

    @Test
    void cloneIsCompleteWhenStandbyStreams() {
        RequestLedger ledger = new RequestLedger();
        Request request = new Request(
                new RequestId("r1"),
                CLUSTER,
                new Request.Asked("dba", Instant.EPOCH, false),
                new Request.CloneStandby(NODE));
        ledger.onRequest(request);

        ledger.onEvent(event(EventKind.STANDBY_REGISTER));
        assertThat(ledger.announced(request).state()).isEqualTo(RequestStatus.State.RUNNING);

        ledger.onEvent(event(EventKind.STANDBY_CLONE));
        assertThat(ledger.announced(request).state()).isEqualTo(RequestStatus.State.DONE);
    }

    private static ClusterEvent event(EventKind kind) {
        return new ClusterEvent(
                kind.wireName(),
                Instant.EPOCH,
                CLUSTER,
                new ClusterEvent.Subject(kind.wireName(), NODE, new Term(1), null),
                new ClusterEvent.Outcome(true, Severity.NOTICE, "", Map.of()));
    }
}
