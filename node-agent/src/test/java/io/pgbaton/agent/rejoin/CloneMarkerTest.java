package io.pgbaton.agent.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CloneMarkerTest {

    @Test
    void optionsRoundTrip() throws IOException {
        CloneOptions options =
                new CloneOptions(true, null, CloneOptions.ExternalFiles.PGDATA, CloneOptions.Tool.PGBACKREST);

        assertThat(CloneMarker.parse(CloneMarker.format(options))).isEqualTo(options);
        assertThat(CloneMarker.parse(CloneMarker.format(CloneOptions.NONE))).isEqualTo(CloneOptions.NONE);
    }

    @Test
    void invalidOrNonCloneMarkerHasNoOptions() {
        assertThat(CloneMarker.parse("rewind")).isEqualTo(CloneOptions.NONE);
        assertThat(CloneMarker.parse("")).isEqualTo(CloneOptions.NONE);
        assertThat(CloneMarker.parse("clone {half")).isEqualTo(CloneOptions.NONE);
    }
}
