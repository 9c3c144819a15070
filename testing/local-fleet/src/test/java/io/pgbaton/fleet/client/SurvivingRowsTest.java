package io.pgbaton.fleet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SurvivingRowsTest {

    @Test
    void reportsAcknowledgedRowsThatAreMissing() {
        SurvivingRows survivors = new SurvivingRows("n2", Set.of(1L, 3L, 4L));
        List<AcknowledgedRow> acknowledged = List.of(
                new AcknowledgedRow(1, 10, 10, "n1"),
                new AcknowledgedRow(2, 20, 20, "n1"),
                new AcknowledgedRow(3, 30, 30, "n2"));

        assertThat(survivors.lost(acknowledged)).extracting(AcknowledgedRow::id).containsExactly(2L);
    }

    @Test
    void ignoresRowsThatWereNotAcknowledged() {
        assertThat(new SurvivingRows("n2", Set.of(1L, 2L)).lost(List.of(new AcknowledgedRow(1, 10, 10, "n1"))))
                .isEmpty();
    }
}
