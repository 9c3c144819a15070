package io.pgbaton.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.failover.script.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// After the warm-up, the first real failover must not need to load any class.
class DecisionWarmUpTest {

    private static final Pattern PROJECT_CLASS = Pattern.compile(
            "\\] (io\\.pgbaton\\.(?:contracts|failover\\.(?:decide|elect|evidence|run))\\.[\\w.$]+) source:");

    @Test
    void completesEveryScenario() {
        List<String> eventTypes = new ArrayList<>();
        Meters meters = new Meters() {
            @Override
            public void eventStored(ClusterEvent event) {
                eventTypes.add(event.subject().kind());
            }
        };

        assertThat(DecisionWarmUp.simulate(World.RULES, meters)).isEqualTo(4);
        assertThat(eventTypes)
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
        String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(output).isZero();

        String after =
                output.substring(output.indexOf(FirstFailover.START_MARKER), output.indexOf(FirstFailover.END_MARKER));
        Matcher own = PROJECT_CLASS.matcher(after);
        List<String> loaded = new ArrayList<>();
        while (own.find()) {
            if (!own.group(1).contains("$$")) {
                loaded.add(own.group(1));
            }
        }
        assertThat(loaded).isEmpty();
    }
}
