package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.service.access.Caller;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestBodyTest {

    private static final Caller ALICE =
            new Caller("alice", List.of(Grant.everywhere(AccessRole.ADMIN)), "token 1", Instant.MAX);

    private static String requester(Caller caller, String by) {
        return RequestBody.parse("{" + by + "\"wish\":{\"type\":\"resume\"}}")
                .request(new ClusterId("orders"), caller, "id", Instant.EPOCH)
                .asked()
                .by();
    }

    @Test
    void recordsAuthenticatedNameRegardlessOfByField() {
        assertThat(requester(ALICE, "")).isEqualTo("alice");
        assertThat(requester(ALICE, "\"by\":\"the DBA\",")).isEqualTo("alice (the DBA)");
    }

    @Test
    void requiresByFieldWithoutAuthentication() {
        assertThat(requester(Caller.ANONYMOUS, "\"by\":\"bob\",")).isEqualTo("bob");
        assertThatThrownBy(() -> requester(Caller.ANONYMOUS, "")).hasMessageContaining("must identify the requester");
    }
}
