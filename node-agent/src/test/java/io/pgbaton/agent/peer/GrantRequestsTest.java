package io.pgbaton.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A replayed request does not obtain a grant.
class GrantRequestsTest {

    private final GrantReplayFilter requests = new GrantReplayFilter();

    @Test
    void acceptsEachRequestOnceInAnyOrder() {
        assertThat(isNew("a/3/h", 1)).isTrue();
        assertThat(isNew("a/3/h", 4)).isTrue();
        assertThat(isNew("a/3/h", 2)).isTrue();
        assertThat(isNew("a/3/h", 2)).isFalse();
        assertThat(isNew("a/3/h", 4)).isFalse();
        assertThat(isNew("a/3/h", 500)).isTrue();
        assertThat(isNew("a/3/h", 3)).isFalse();
        assertThat(isNew("a/3/h", 437)).isTrue();
        assertThat(isNew("a/3/h", 436)).isFalse();
    }

    @Test
    void rejectsRequestsFromEarlierIncarnation() {
        assertThat(isNew("a/3/h", 100)).isTrue();
        assertThat(isNew("a/4/h", 1)).isTrue();
        assertThat(isNew("a/3/h", 101)).isFalse();
        // a request without an incarnation ID is also rejected once a newer agent has been seen
        assertThat(isNew(null, 0)).isFalse();
        // a lost state directory results in a new installation
        assertThat(isNew("b/1/h", 1)).isTrue();
        assertThat(isNew("a/4/h", 1)).isFalse();
    }

    private boolean isNew(@Nullable String boot, long number) {
        assertThat(boot == null || Boot.of(boot).isPresent()).isTrue();
        return requests.isNew(new GrantMessage.Request(
                new ClusterId("c"), new Term(1), 1, new NodeId(1), "nonce", boot, number, null, null, null));
    }
}
