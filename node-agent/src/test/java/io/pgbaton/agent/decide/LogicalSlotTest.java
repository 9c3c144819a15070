package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogicalSlotTest {

    @Test
    void patternMustMatchWholeName() {
        List<String> patterns = List.of("orders", "cdc_*", "*_eu_*");

        assertThat(List.of("orders", "cdc_", "cdc_billing", "shop_eu_1"))
                .allMatch(name -> LogicalSlot.isChosen(name, patterns));
        assertThat(List.of("orders2", "old_orders", "cdc", "old_cdc_billing", "shop_eu"))
                .noneMatch(name -> LogicalSlot.isChosen(name, patterns));
        assertThat(LogicalSlot.isChosen("orders", List.of())).isFalse();
    }

    @Test
    void stagedSlotIsNeverChosen() {
        assertThat(LogicalSlot.isChosen(SlotCopyStep.stagingName("orders"), List.of("*")))
                .isFalse();
    }
}
