package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DetachRequestsTest {

    private final World world = World.ofNodes(3);

    @Test
    void waitsForThePrimaryAndThenRefusesOtherRequests() {
        world.submit(new Request.DetachCluster());
        world.run(Duration.ofSeconds(2));
        assertThat(world.count(EventKind.CLUSTER_DETACHED)).isZero();

        world.get(1).detached = true;
        world.run(Duration.ofSeconds(2));
        assertThat(world.count(EventKind.CLUSTER_DETACHED)).isOne();
        assertThat(world.check(new Request.Switchover(null)).toString()).contains(DetachRequests.IS_DETACHED);

        world.submit(new Request.AttachCluster(null));
        world.run(Duration.ofSeconds(2));
        assertThat(world.view().policy().detached()).isNull();
        assertThat(world.view().term()).isEqualTo(new Term(1));
    }

    @Test
    void withdrawsEachRequestThatThePrimaryDoesNotConfirm() {
        for (int request = 1; request <= 2; request++) {
            world.submit(new Request.DetachCluster());
            world.run(Duration.ofSeconds(25));
            assertThat(world.view().policy().detached()).isNotNull();

            world.run(Duration.ofSeconds(10));
            assertThat(world.view().policy().detached()).isNull();
            assertThat(world.count(EventKind.REQUEST_FAILED)).isEqualTo(request);
        }
        assertThat(world.view().policy().leaseTerms().standalone()).isFalse();
    }

    @Test
    void refusesToAttachAManagedCluster() {
        assertThat(world.check(new Request.AttachCluster(null)).toString()).contains("not detached");
    }
}
