package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.chaos.soak.SoakStep.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Generates an endless sequence of rounds from a seed. Pure: the same seed always gives the same rounds.
///
/// Independent random faults almost never line up into the dangerous sequences. Each round therefore has a theme,
/// and the seed selects its nodes, its timing and further faults. Every theme occurs once before any is repeated.
final class SoakSchedule {

    enum Theme {
        /// Only one standby has the last commits. It loses power with the primary, and returns with slow replay.
        CONFIRMING_STANDBY_RESTARTS,
        HOST_LOST_IN_LARGE_INSERT,
        FAILOVER_WITH_SLOW_REPLAY,
        PRIMARY_ISOLATED,
        DISTURBED_SWITCHOVER,
        DISTURBED_RESTART,
        SECOND_FAILOVER,
        REBOOT_WITHOUT_KAFKA,
        ROLLING_SHUTDOWN,
        CHANGED_POLICY,
        /// The primary fails while a standby that was restored from a backup replays the archive.
        RESTORED_STANDBY,
        RANDOM
    }

    /// Steps whose faults overlap. The cluster is whole before each round.
    record Round(Theme theme, List<SoakStep> steps) {

        String title() {
            return theme.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private static final int FAILOVER_MILLIS = 8_000;
    private static final int SLOW_FAILOVER_MILLIS = 45_000;
    private static final List<Target> STANDBYS = List.of(Target.STANDBY_A, Target.STANDBY_B);
    private static final List<Target> NODES = List.of(Target.PRIMARY, Target.STANDBY_A, Target.STANDBY_B);
    private static final List<SoakAction> OUTAGES = List.of(
            SoakAction.POWER_OFF, SoakAction.KILL_POSTMASTER, SoakAction.KILL_CHECKPOINTER, SoakAction.FREEZE_SERVER);
    private static final List<SoakAction> DISTURBANCES =
            List.of(SoakAction.KILL_AGENT, SoakAction.CUT_FROM_KAFKA, SoakAction.CUT_FROM_NODES);
    private static final List<SoakAction> LAGS =
            List.of(SoakAction.STALL_STREAM, SoakAction.STALL_REPLAY, SoakAction.SLOW_REPLAY);
    private static final List<SoakAction> POLICIES = List.of(
            SoakAction.SET_LONGER_LEASE,
            SoakAction.SET_RESTART_ON_CRASH,
            SoakAction.SET_STRICT_MODE,
            SoakAction.SET_PRIORITY_SELECTION);

    private final SplittableRandom random;
    private final List<Theme> themes = new ArrayList<>();
    private final List<SoakStep> steps = new ArrayList<>();

    SoakSchedule(long seed) {
        this.random = new SplittableRandom(seed);
    }

    Round next() {
        if (themes.isEmpty()) {
            themes.addAll(List.of(Theme.values()));
            // The first theme keeps its place, so that even the shortest run includes it.
            Collections.shuffle(themes.subList(1, themes.size()), random);
        }
        Theme theme = themes.removeFirst();
        Target one = pick(STANDBYS);
        Target other = one == Target.STANDBY_A ? Target.STANDBY_B : Target.STANDBY_A;
        steps.clear();
        switch (theme) {
            case CONFIRMING_STANDBY_RESTARTS -> confirmingStandbyRestarts(one, other);
            case HOST_LOST_IN_LARGE_INSERT -> hostLostInLargeInsert();
            case FAILOVER_WITH_SLOW_REPLAY -> failoverWithSlowReplay(one, other);
            case PRIMARY_ISOLATED -> primaryIsolated(one);
            case DISTURBED_SWITCHOVER -> disturbed(SoakAction.SWITCH_OVER_TO, one, other);
            case DISTURBED_RESTART -> disturbed(SoakAction.RESTART, pick(NODES), other);
            case SECOND_FAILOVER -> secondFailover(one);
            case REBOOT_WITHOUT_KAFKA -> rebootWithoutKafka(pick(NODES));
            case ROLLING_SHUTDOWN -> rollingShutdown(one);
            case CHANGED_POLICY -> changedPolicy(one);
            case RESTORED_STANDBY -> restoredStandby(one, other);
            case RANDOM -> randomRound();
        }
        return new Round(theme, List.copyOf(steps));
    }

    private void confirmingStandbyRestarts(Target confirming, Target stalled) {
        add(SoakAction.CHECKPOINT, Target.PRIMARY, 0);
        add(SoakAction.SLOW_ARCHIVE, confirming, 0);
        // After its restart, the standby accepts connections at this position, long before the end of its WAL.
        add(SoakAction.STALL_REPLAY, confirming, 0);
        add(SoakAction.WAL_BURST, Target.PRIMARY, 1_000);
        // The stall is too short to remove the standby from the synchronous set.
        add(SoakAction.STALL_STREAM, stalled, random.nextInt(600, 1_200));
        add(SoakAction.POWER_OFF, Target.PRIMARY, 0);
        add(SoakAction.POWER_OFF, confirming);
        add(SoakAction.POWER_ON, confirming, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, SLOW_FAILOVER_MILLIS);
    }

    private void hostLostInLargeInsert() {
        add(SoakAction.LARGE_INSERT, Target.PRIMARY, random.nextInt(1_000, 2_000));
        add(SoakAction.POWER_OFF, Target.PRIMARY);
        add(SoakAction.KILL_AGENT, pick(STANDBYS));
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        add(SoakAction.POWER_ON, Target.PRIMARY, random.nextInt(1_000, 4_000));
        addRandomFaults(2);
    }

    private void failoverWithSlowReplay(Target one, Target other) {
        add(SoakAction.SLOW_REPLAY, one, 0);
        add(pick(LAGS), other, 0);
        add(SoakAction.WAL_BURST, Target.PRIMARY);
        add(pick(OUTAGES), Target.PRIMARY);
        addRandomFaults(2);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
    }

    private void primaryIsolated(Target lagging) {
        add(pick(LAGS), lagging);
        add(SoakAction.ISOLATE, Target.PRIMARY);
        add(SoakAction.KILL_AGENT, pick(NODES));
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        addRandomFaults(2);
    }

    private void disturbed(SoakAction command, Target target, Target lagging) {
        add(pick(LAGS), lagging, 0);
        add(command, target);
        addRandomFaults(4);
    }

    private void secondFailover(Target lagging) {
        add(pick(LAGS), lagging);
        add(SoakAction.KILL_POSTMASTER, Target.PRIMARY, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        add(SoakAction.ACKNOWLEDGE, Target.CLUSTER);
        add(pick(OUTAGES), Target.LATEST_PRIMARY, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.LATEST_PRIMARY, FAILOVER_MILLIS);
        addRandomFaults(2);
    }

    private void rebootWithoutKafka(Target rebooted) {
        add(pick(List.of(SoakAction.KILL_KAFKA, SoakAction.FREEZE_KAFKA)), Target.CLUSTER, random.nextInt(500, 5_000));
        add(pick(List.of(SoakAction.SHUT_DOWN, SoakAction.POWER_OFF)), rebooted);
        add(SoakAction.POWER_ON, rebooted, random.nextInt(4_000, 12_000));
        addRandomFaults(3);
    }

    private void rollingShutdown(Target lagging) {
        add(pick(LAGS), lagging);
        add(SoakAction.SHUT_DOWN, Target.PRIMARY, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        add(SoakAction.POWER_ON, Target.PRIMARY, random.nextInt(1_000, 6_000));
        add(SoakAction.SHUT_DOWN, Target.LATEST_PRIMARY);
        addRandomFaults(2);
    }

    private void changedPolicy(Target tagged) {
        add(pick(POLICIES), Target.CLUSTER, 0);
        add(SoakAction.TAG_NOSYNC, tagged);
        add(pick(LAGS), pick(STANDBYS), 0);
        add(pick(POLICIES), Target.CLUSTER);
        add(pick(OUTAGES), Target.PRIMARY, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        addRandomFaults(3);
    }

    private void restoredStandby(Target restored, Target other) {
        add(SoakAction.BACK_UP, Target.PRIMARY, 0);
        add(SoakAction.WAL_BURST, Target.PRIMARY, 0);
        add(SoakAction.REINIT, restored);
        add(pick(LAGS), other);
        add(pick(OUTAGES), Target.PRIMARY, 0);
        add(SoakAction.AWAIT_SUCCESSOR_OF, Target.PRIMARY, FAILOVER_MILLIS);
        addRandomFaults(3);
    }

    private void randomRound() {
        addRandomFaults(2);
        SoakAction command = pick(List.of(SoakAction.PAUSE, SoakAction.REJOIN, SoakAction.SWITCH_OVER_TO));
        add(command, command == SoakAction.PAUSE ? Target.CLUSTER : pick(STANDBYS));
        add(pick(OUTAGES), Target.PRIMARY);
        add(SoakAction.KILL_SERVICE, Target.CLUSTER);
        addRandomFaults(3);
    }

    /// Adds faults that the round does not have yet.
    private void addRandomFaults(int count) {
        List<SoakStep> unused = new ArrayList<>();
        for (Target node : NODES) {
            Stream.concat(OUTAGES.stream(), DISTURBANCES.stream())
                    .filter(action ->
                            steps.stream().noneMatch(step -> step.action() == action && step.target() == node))
                    .forEach(action -> unused.add(new SoakStep(action, node, pause())));
        }
        Collections.shuffle(unused, random);
        steps.addAll(unused.subList(0, count));
    }

    private void add(SoakAction action, Target target) {
        add(action, target, pause());
    }

    private void add(SoakAction action, Target target, int millis) {
        steps.add(new SoakStep(action, target, millis));
    }

    private int pause() {
        return random.nextInt(100, 1_500);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
