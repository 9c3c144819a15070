package io.pgbaton.failover.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// After the warm-up, the first real failover must not need to load any class.
class DecisionWarmUpTest {

    private static final Pattern OWN = Pattern.compile(
            "\\] (io\\.pgbaton\\.(?:contracts|failover\\.(?:decide|elect|evidence|run))\\.[\\w.$]+) source:");

    @Test
    void completesEveryScenario() {
        List<String> told = new ArrayList<>();
        Meters meters = new Meters() {
            @Override
            public void decided(Duration latency) {}

            @Override
            public void dropped() {}

            @Override
            public void told(ClusterEvent event) {
                told.add(event.subject().kind());
            }
        };

        assertThat(DecisionWarmUp.play(World.RULES, meters)).isEqualTo(4);
        assertThat(told)
                .contains(
                        EventKind.FAILOVER_PROMOTE.wireName(),
                        EventKind.STANDBY_SWITCHOVER.wireName(),
                        EventKind.DECISION_EXPLAINED.wireName());
    }

    @Test
    void firstFailoverAfterWarmUpLoadsNoProjectClass() throws IOException, InterruptedException {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:class+load:stdout",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FirstFailover.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(said).isZero();

        String after = said.substring(said.indexOf(FirstFailover.BEGINS), said.indexOf(FirstFailover.OVER));
        Matcher own = OWN.matcher(after);
        List<String> loaded = new ArrayList<>();
        while (own.find()) {
            if (!own.group(1).contains("$$")) {
                loaded.add(own.group(1));
            }
        }
        assertThat(loaded).isEmpty();
    }
}
