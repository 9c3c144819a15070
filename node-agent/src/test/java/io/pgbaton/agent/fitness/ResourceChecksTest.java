package io.pgbaton.agent.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.report.Defect;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceChecksTest {

    @ParameterizedTest
    @CsvSource({
        "100, 200,",
        "0, 0, WARNING",
        "15, 200, WARNING",
        "3, 200, CLIENTS",
        "2000, 500000,",
        "900, 500000, WARNING",
        "60, 500000, CLIENTS"
    })
    void gradesFreeSpaceOfSmallAndLargeVolumes(long freeMib, long sizeMib, Defect.@Nullable Impact expected) {
        assertThat(ResourceChecks.space("state_volume", Path.of("state"), freeMib << 20, sizeMib << 20)
                        .map(Defect::impact))
                .isEqualTo(Optional.ofNullable(expected));
    }
}
