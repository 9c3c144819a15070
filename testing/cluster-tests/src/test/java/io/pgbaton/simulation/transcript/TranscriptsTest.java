package io.pgbaton.simulation.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.report.ServerScript;
import io.pgbaton.contracts.Reason;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that every transcript matches the simulation and that every reason code appears in one.
/// `-Dpgbaton.docs.write=true` regenerates them; review the diff like a code change.
class TranscriptsTest {

    static List<Transcript> transcripts() {
        return Transcript.all();
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void matchesSimulation(Transcript transcript) {
        List<String> play = play(transcript);
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            transcript.write(play);
            return;
        }
        assertThat(play)
                .as(
                        "%s differs from the simulation; regenerate it with ./mvnw -pl testing/cluster-tests -am test -Dquick"
                                + " -Dtest=TranscriptsTest -Dsurefire.failIfNoSpecifiedTests=false"
                                + " -Dpgbaton.docs.write=true",
                        transcript)
                .isEqualTo(transcript.expected());
    }

    private static List<String> play(Transcript transcript) {
        boolean singleServer = transcript.commands().getFirst().startsWith("server");
        return singleServer ? ServerScript.play(transcript.commands()) : ClusterScript.play(transcript.commands());
    }

    @Test
    void everyReasonAppearsInTranscript() {
        // Only the monitor uses the last four, and it is not simulated. Its CurrentObstacleTest has them.
        Set<Reason> missing = EnumSet.complementOf(EnumSet.of(
                Reason.UNKNOWN,
                Reason.STANDBY_UNFIT,
                Reason.NO_PRIMARY_REGISTERED,
                Reason.KAFKA_UNAVAILABLE,
                Reason.FAILOVER_SERVICE_UNAVAILABLE));
        String all = String.join(
                "\n",
                Transcript.all().stream()
                        .flatMap(transcript -> transcript.expected().stream())
                        .toList());
        missing.removeIf(reason ->
                Pattern.compile("\\b" + reason.name() + ":").matcher(all).find());
        assertThat(missing).as("reasons that appear in no transcript").isEmpty();
    }

    @Test
    void everyTranscriptHasDescription() {
        assertThat(Transcript.all())
                .allSatisfy(transcript ->
                        assertThat(transcript.comments()).as("%s", transcript).isNotEmpty());
    }
}
