package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LabelRequestsTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final World world = World.ofNodes(3);

    private void label(Map<String, String> labels, String... removed) {
        world.submit(new Request.LabelCluster(labels, List.of(removed)));
        world.run(SOON);
    }

    private String refusal() {
        return world.last(EventKind.REQUEST_REFUSED).outcome().details();
    }

    @Test
    void labelsSurviveRestartAndFailoverAndAppearInEvents() {
        label(Map.of("team", "payments", "tier", "1"));
        assertThat(world.last(EventKind.CLUSTER_LABELLED).outcome().details())
                .isEqualTo("alice set the cluster's labels to: team=payments, tier=1");
        label(Map.of("tier", "2"), "team");

        world.restartService();
        world.run(SOON);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(5)))
                .isTrue();

        assertThat(world.view().labels()).isEqualTo(Map.of("tier", "2"));
        assertThat(world.last(EventKind.FAILOVER_PROMOTE).labels()).isEqualTo(Map.of("tier", "2"));
    }

    @Test
    void refusesInvalidLabelRequests() {
        label(Map.of("Team", "payments"));
        assertThat(refusal()).contains("such as team=payments");
        label(Map.of(), "team");
        assertThat(refusal()).contains("label team was not set by a command");
        label(Map.of());
        assertThat(refusal()).contains("no label was given");
        label(Map.of("tier", "1"));
        label(IntStream.range(0, 16).boxed().collect(Collectors.toMap(each -> "label_" + each, each -> "x")));
        assertThat(refusal()).contains("at most 16 labels");

        assertThat(world.view().labels()).isEqualTo(Map.of("tier", "1"));
    }
}
