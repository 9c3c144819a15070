package io.pgbaton.agent.act.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CloneMarkerTest {

    @Test
    void optionsRoundTrip() throws IOException {
        CloneOptions options =
                new CloneOptions(true, null, CloneOptions.ExternalFiles.PGDATA, CloneOptions.Tool.PGBACKREST);

        assertThat(CloneMarker.read(CloneMarker.written(options))).isEqualTo(options);
        assertThat(CloneMarker.read(CloneMarker.written(CloneOptions.NONE))).isEqualTo(CloneOptions.NONE);
    }

    @Test
    void invalidOrNonCloneMarkerHasNoOptions() {
        assertThat(CloneMarker.read("rewind")).isEqualTo(CloneOptions.NONE);
        assertThat(CloneMarker.read("")).isEqualTo(CloneOptions.NONE);
        assertThat(CloneMarker.read("clone {half")).isEqualTo(CloneOptions.NONE);
    }
}
