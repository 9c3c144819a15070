package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VitalsQueryTest {

    @Test
    void omitsOnlyHealthySlotsOfOtherClients() {
        List<ServerVitals.Slot> slots = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            slots.add(new ServerVitals.Slot("lagging_" + i, 1L << 30, true));
        }
        slots.add(new ServerVitals.Slot("repmgr_slot_2", 0, true));
        slots.add(new ServerVitals.Slot("inactive", 0, false));
        List<ServerVitals.Slot> expected = List.copyOf(slots);
        slots.add(new ServerVitals.Slot("healthy", 0, true));

        assertThat(VitalsQuery.notable(slots)).isEqualTo(expected);
    }
}
