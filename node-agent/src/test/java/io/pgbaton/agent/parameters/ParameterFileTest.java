package io.pgbaton.agent.parameters;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.StoredStateTest;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ParameterFileTest {

    @Test
    void readsTheOriginalValuesOfFormat4() throws IOException {
        assertThat(new ParameterFile(new DataDirectory(StoredStateTest.FORMAT_4)).read())
                .isEqualTo(
                        new ParameterFile.Ledger(Map.of("work_mem", new ParameterFile.Saved(null)), Map.of(), 0, ""));
    }
}
