package io.pgbaton.agent.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiverStatusTest {

    @ParameterizedTest
    @CsvSource({
        "000000010000000000000003, 000000010000000000000004, true",
        "000000010000000000000005, 000000010000000000000004, false",
        "00000002.history, 000000030000000000000004, false",
        "000000010000000000000003, 00000002.history, false",
        "'', 000000010000000000000004, false"
    })
    void suspectsOutageOnlyAfterEarlierSegmentWasAccepted(String archived, String failed, boolean outage) {
        assertThat(new ArchiverStatus(archived, failed, 3, false).failedAfterEarlierSegment())
                .isEqualTo(outage);
    }
}
