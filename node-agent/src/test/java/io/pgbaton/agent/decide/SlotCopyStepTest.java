package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlotCopyStepTest {

    private static final String NAME = "orders";
    private static final String STAGED = SlotCopyStep.stagingName(NAME);
    private static final Lsn REPLAYED = new Lsn(1_000);

    private static LogicalSlot slot(long confirmed) {
        return new LogicalSlot(NAME, "shop", "pgoutput", new Lsn(confirmed), false, false, true, false, true);
    }

    private static LogicalSlot staged(long confirmed) {
        return new LogicalSlot(STAGED, "shop", "pgoutput", new Lsn(confirmed), true, true, false, false, true);
    }

    private static List<SlotCopyStep> plan(LogicalSlot source, LogicalSlot... local) {
        return SlotCopyStep.plan(List.of(source), List.of(local), REPLAYED, Set.of());
    }

    @Test
    void publishesStagedSlotOnceClientHasConfirmedItsPosition() {
        assertThat(plan(slot(100))).containsExactly(new SlotCopyStep.Stage(slot(100)));
        assertThat(plan(slot(199), staged(200))).isEmpty();
        assertThat(plan(slot(200), staged(200))).containsExactly(new SlotCopyStep.Publish(staged(200), NAME));
    }

    @Test
    void advancesToConfirmedPositionButNotBeyondReplay() {
        assertThat(plan(slot(300), slot(200))).containsExactly(new SlotCopyStep.Advance(slot(200), new Lsn(300)));
        assertThat(plan(slot(5_000), slot(200))).containsExactly(new SlotCopyStep.Advance(slot(200), REPLAYED));
        assertThat(plan(slot(200), slot(200))).isEmpty();
    }

    @Test
    void dropsSlotAheadOfPrimaryUnlessThisAgentPositionedIt() {
        assertThat(plan(slot(200), slot(300))).containsExactly(new SlotCopyStep.Drop(slot(300)));
        assertThat(SlotCopyStep.plan(List.of(slot(200)), List.of(slot(300)), REPLAYED, Set.of(NAME)))
                .isEmpty();
    }

    @Test
    void dropsCopyThatIsInvalidOrHasAnotherDatabaseOrPlugin() {
        Lsn at = new Lsn(100);
        assertThat(List.of(
                        new LogicalSlot(NAME, "shop", "pgoutput", at, false, false, true, false, false),
                        new LogicalSlot(NAME, "other", "pgoutput", at, false, false, true, false, true),
                        new LogicalSlot(NAME, "shop", "wal2json", at, false, false, true, false, true)))
                .allSatisfy(copy -> assertThat(plan(slot(200), copy)).containsExactly(new SlotCopyStep.Drop(copy)));
    }

    @Test
    void dropsCopiesOfMissingOrInvalidSlot() {
        LogicalSlot invalid = new LogicalSlot(NAME, "shop", "pgoutput", REPLAYED, false, false, true, false, false);

        assertThat(plan(invalid, slot(100))).containsExactly(new SlotCopyStep.Drop(slot(100)));
        assertThat(SlotCopyStep.plan(List.of(), List.of(slot(100), staged(100)), REPLAYED, Set.of(NAME)))
                .containsExactlyInAnyOrder(new SlotCopyStep.Drop(slot(100)), new SlotCopyStep.Drop(staged(100)));
    }

    @Test
    void ignoresSlotsThatAreNotChosenOrThatClientUsesOnStandby() {
        Lsn at = new Lsn(100);
        LogicalSlot other = new LogicalSlot("other", "shop", "pgoutput", at, false, false, false, false, true);
        LogicalSlot active = new LogicalSlot(NAME, "shop", "pgoutput", at, false, true, true, false, true);
        LogicalSlot temporary = new LogicalSlot(NAME, "shop", "pgoutput", at, true, true, true, false, true);

        assertThat(plan(other, other)).isEmpty();
        assertThat(plan(temporary)).isEmpty();
        assertThat(List.of(active, temporary)).allSatisfy(local -> {
            assertThat(plan(slot(200), local)).isEmpty();
            assertThat(plan(other, local)).isEmpty();
        });
    }

    @Test
    void stagingNameIsValidForLongestSlotName() {
        assertThat(SlotCopyStep.stagingName("a".repeat(63)))
                .matches("[a-z0-9_]{1,63}")
                .isNotEqualTo(SlotCopyStep.stagingName("a".repeat(62)));
    }

    /// The primary, the client and replay progress independently. Slots are lost, and created by hand, at random.
    @Test
    void publishedCopyIsNeverAheadOfConfirmedPosition() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Map<String, LogicalSlot> local = new HashMap<>();
            long written = 0;
            long confirmed = 0;
            long replayed = 0;
            for (int round = 0; round < 100; round++) {
                written += random.nextInt(100);
                confirmed = random.nextBoolean() ? confirmed : random.nextLong(confirmed, written + 1);
                replayed = random.nextBoolean() ? replayed : random.nextLong(replayed, written + 1);
                switch (random.nextInt(20)) {
                    case 0 -> local.clear();
                    case 1 -> local.put(NAME, slot(replayed));
                    default -> {}
                }
                synchronize(local, confirmed, replayed);
                LogicalSlot copy = local.get(NAME);
                if (copy != null) {
                    assertThat(Objects.requireNonNull(copy.confirmed()).bytes())
                            .as("seed %d, round %d", seed, round)
                            .isLessThanOrEqualTo(Math.min(confirmed, replayed));
                }
            }
            for (int round = 0; round < 3; round++) {
                synchronize(local, written, written);
            }
            assertThat(local.values()).as("seed %d", seed).containsExactly(slot(written));
        }
    }

    private static void synchronize(Map<String, LogicalSlot> local, long confirmed, long replayed) {
        List<LogicalSlot> existing = List.copyOf(local.values());
        for (SlotCopyStep step : SlotCopyStep.plan(List.of(slot(confirmed)), existing, new Lsn(replayed), Set.of())) {
            switch (step) {
                case SlotCopyStep.Stage _ -> local.put(STAGED, staged(replayed));
                case SlotCopyStep.Publish(LogicalSlot from, String name) -> {
                    local.put(
                            name, slot(Objects.requireNonNull(from.confirmed()).bytes()));
                    local.remove(from.name());
                }
                case SlotCopyStep.Advance(LogicalSlot copy, Lsn to) -> local.put(copy.name(), slot(to.bytes()));
                case SlotCopyStep.Drop(LogicalSlot copy) -> local.remove(copy.name());
            }
        }
    }
}
