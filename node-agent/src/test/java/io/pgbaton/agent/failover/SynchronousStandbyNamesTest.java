package io.pgbaton.agent.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SynchronousStandbyNamesTest {

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final SynchronousStandbyNames ONE = new SynchronousStandbyNames(1, Map.of(N1, "n1"));
    private static final SynchronousStandbyNames RENAMED = new SynchronousStandbyNames(1, Map.of(N1, "alpha"));

    @Test
    void listsBothNamesUntilRenamedStandbyReconnects() {
        assertThat(RENAMED.transitionFrom(ONE, Set.of("n1")::contains)).containsExactly("n1", "alpha");
        assertThat(RENAMED.transitionFrom(ONE, Set.of()::contains)).containsExactly("n1", "alpha");
        assertThat(RENAMED.transitionFrom(ONE, Set.of("alpha")::contains)).containsExactly("alpha");
    }

    @Test
    void neverListsStandbyTwiceWhenTwoAreRequired() {
        SynchronousStandbyNames before = new SynchronousStandbyNames(2, Map.of(N1, "n1", N2, "n2"));
        SynchronousStandbyNames after = new SynchronousStandbyNames(2, Map.of(N1, "alpha", N2, "n2"));
        assertThat(after.transitionFrom(before, Set.of("n1", "n2")::contains)).containsExactlyInAnyOrder("n1", "n2");
        assertThat(after.transitionFrom(before, Set.of("n1", "alpha", "n2")::contains))
                .containsExactlyInAnyOrder("alpha", "n2");
    }

    @Test
    void handlesSwappedNames() {
        SynchronousStandbyNames swapped = new SynchronousStandbyNames(1, Map.of(N1, "n2", N2, "n1"));
        SynchronousStandbyNames before = new SynchronousStandbyNames(1, Map.of(N1, "n1", N2, "n2"));
        assertThat(swapped.transitionFrom(before, Set.of("n1", "n2")::contains)).containsExactlyInAnyOrder("n1", "n2");
    }

    /// PostgreSQL treats `*` as a wildcard even in quotes.
    @Test
    void neverWritesWildcardName() {
        NodeProfile profile = new NodeProfile(
                "*",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=n2", "http://n2:8008"),
                new NodeProfile.Software("1", 150_000));
        ClusterView view = new ClusterView(
                new ClusterId("orders"),
                1,
                ClusterView.Reign.NONE,
                new Phase.Steady(),
                List.of(new ClusterView.Member(N2, profile, true, N1)));

        assertThat(SynchronousStandbyNames.of(new ClusterPolicy.Synchronous(1, List.of(N2)), view)
                        .all())
                .singleElement()
                .satisfies(name -> assertThat(NodeName.isUsable(name)).isFalse())
                .isNotEqualTo("*");
    }
}
