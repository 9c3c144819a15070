package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissingLogicalSlotsTest {

    private static final ServerVitals.LogicalSlot COPIED = new ServerVitals.LogicalSlot("orders", true);
    private static final ServerVitals.LogicalSlot LOCAL = new ServerVitals.LogicalSlot("orders", false);
    private static final ServerVitals.LogicalSlot OTHER = new ServerVitals.LogicalSlot("billing", true);

    private static ServerVitals with(ServerVitals.LogicalSlot... slots) {
        return new ServerVitals(
                List.of(), List.of(), null, new ServerVitals.Ages(0, 0), Map.of(), List.of(slots), List.of(), null);
    }

    @Test
    void slotSurvivesOnlyIfStandbyHasCopy() {
        assertThat(with(COPIED, OTHER).logicalSlotsMissingOn(with(COPIED))).containsExactly(OTHER);
        assertThat(with(LOCAL).logicalSlotsMissingOn(with())).containsExactly(LOCAL);
        assertThat(with().logicalSlotsMissingOn(with(COPIED))).isEmpty();
    }

    @Test
    void standbysOwnSlotWithSameNameIsNoCopy() {
        assertThat(with(COPIED).logicalSlotsMissingOn(with(LOCAL))).containsExactly(COPIED);
    }

    @Test
    void copySurvivesEvenIfPrimaryDoesNotMarkSlot() {
        assertThat(with(LOCAL).logicalSlotsMissingOn(with(COPIED))).isEmpty();
    }
}
