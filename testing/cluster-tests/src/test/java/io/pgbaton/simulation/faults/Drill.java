package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/// Worst-case sequences of faults with random timing, each aimed at one rule. Without that rule, a drill ends with
/// two writable servers or none.
@SuppressWarnings("ImmutableEnumChecker") // the scenarios are stateless
public enum Drill {
    /// The primary's heartbeats reach Kafka, but the service reads them late, and the standbys cannot reach the
    /// primary.
    READER_LAGS((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromPeers(primary);
        cluster.run(millis(chance, 3_500, 5_000));
        cluster.services().members().forEach(service -> service.lag(chance.millis(8_000, 12_000)));
        delayKafkaResponses(cluster, primary);
        cluster.run(millis(chance, 12_000, 16_000));
    }),
    /// The primary loses Kafka and continues on peer grants. Then Kafka returns but is read late, and the peers are
    /// lost.
    ROUTES_CHANGE((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromKafka(primary);
        cluster.run(millis(chance, 3_300, 6_000));
        cluster.network().heal();
        cluster.services().members().forEach(service -> service.lag(chance.millis(5_000, 9_000)));
        delayKafkaResponses(cluster, primary);
        cluster.run(millis(chance, 0, 700));
        faults.cutFromPeers(primary);
        cluster.run(millis(chance, 5_000, 10_000));
    }),
    /// The primary depends on peer grants alone, and the peers' hosts reboot.
    GRANTOR_RESTARTS((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromKafka(primary);
        cluster.run(millis(chance, 3_200, 6_000));
        faults.cutFromPeers(primary);
        others(cluster, primary).forEach(host -> {
            host.powerOff();
            cluster.scheduler().after(chance.millis(10, 400), host::boot);
        });
        cluster.run(millis(chance, 4_000, 8_000));
    }),
    /// The server hangs. Its agent detects that but is suspended before it acts, and the server resumes.
    HANGS_AND_GOES_ON((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        cluster.invariants().stepHook((node, step) -> {
            if (node.equals(primary.node()) && step.getClass().getSimpleName().equals("Fence")) {
                primary.agent().program().stop();
            }
        });
        primary.server().program().stop();
        cluster.run(millis(chance, 2_200, 4_000));
        primary.server().program().resume();
        cluster.run(millis(chance, 3_000, 6_000));
        primary.agent().program().resume();
    }),
    /// The primary is isolated and keeps writing. When it returns, every `pg_rewind` finds nothing to do.
    REWINDS_IN_VAIN((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        cluster.hosts().forEach(host -> host.disk().noOpRewind = true);
        cluster.isolate(primary.node());
        cluster.run(millis(chance, 9_000, 15_000));
        cluster.heal(primary.node());
    }),
    /// A standby is isolated, and the WAL that it needs is recycled before it returns.
    LOG_IS_GONE((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        SimulatedHost standby = others(cluster, primary).getFirst();
        cluster.isolate(standby.node());
        cluster.run(millis(chance, 1_000, 6_000));
        cluster.hosts().forEach(host -> host.server().recycle());
        cluster.heal(standby.node());
    }),
    /// Repeated switchovers, in which the primary takes time to stop.
    HANDS_OVER((cluster, chance) -> {
        for (int times = 0; times < 3; times++) {
            cluster.submit(new Request.Switchover(null));
            cluster.run(millis(chance, 2_000, 6_000));
        }
    }),
    /// Rule D2: a second agent with the primary's node ID reports that it has released every term.
    SECOND_AGENT((cluster, chance) -> {
        Term term = cluster.view().term();
        DuplicateAgent duplicate = DuplicateAgent.fenced(cluster.scheduler(), cluster.kafka(), cluster.primary());
        duplicate.sendHeartbeats(Long.MAX_VALUE);
        cluster.run(millis(chance, 2_000, 8_000));
        duplicate.stop();
        cluster.run(millis(chance, 3_000, 6_000));
        if (!cluster.view().term().equals(term)) {
            throw new Violation("D2: a second agent caused a failover");
        }
    }),
    /// Rule D1: the records of a lost primary are repeatedly copied to wrong keys and partitions.
    MISPLACED_RECORDS((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        boolean[] stopped = {false};
        // wait until the primary uses the final synchronous set; before that, a standby may be required (rule F5)
        cluster.run(millis(chance, 2_000, 4_000));
        primary.powerOff();
        cluster.scheduler().after(chance.millis(0, 1_000), () -> Faults.copyMisplaced(cluster, stopped));
        cluster.runUntil(
                each -> others(each, primary).stream()
                        .anyMatch(host -> host.server().isWritable()),
                Duration.ofSeconds(20));
        stopped[0] = true;
        primary.boot();
    }),
    /// Rule D3: a client without keys forges releases and promotions and replays records. The primary reads them
    /// late.
    STRANGER_WRITES((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        boolean[] stopped = {false};
        delayKafkaResponses(cluster, primary);
        Faults.startUnauthorizedWriter(cluster, stopped);
        cluster.run(millis(chance, 4_000, 9_000));
        if (chance.percent(50)) {
            primary.powerOff();
            cluster.runUntil(
                    each -> others(each, primary).stream()
                            .anyMatch(host -> host.server().isWritable()),
                    Duration.ofSeconds(20));
            primary.boot();
        }
        stopped[0] = true;
        cluster.run(millis(chance, 2_000, 6_000));
    }),
    /// Rule D2: all agents, or only the primary's, restart without their state directories.
    STATE_LOST((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        boolean all = chance.percent(50);
        List<SimulatedHost> hosts = all ? List.copyOf(cluster.hosts()) : List.of(cluster.host(cluster.primary()));
        if (chance.percent(50)) {
            hosts.forEach(SimulatedHost::powerOff);
            cluster.scheduler().after(chance.millis(100, 9_000), () -> hosts.forEach(SimulatedHost::boot));
        }
        hosts.forEach(host -> faults.loseState(host, chance.of(List.of(NodeDisk.Loss.values()))));
        cluster.run(millis(chance, 1_000, 20_000));
    }),
    /// The agent is suspended while its server keeps running.
    AGENT_SLEEPS((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        primary.agent().program().stop();
        if (chance.percent(50)) {
            faults.cutFromPeers(primary);
        }
        cluster.run(millis(chance, 5_000, 12_000));
        primary.agent().program().resume();
    }),
    /// A candidate's agent is suspended between the lease check and `pg_promote`. Its server is killed and
    /// restarted manually, and another node is promoted. Then the agent resumes.
    SLEEPS_BEFORE_THE_CALL((cluster, chance) -> {
        SimulatedHost lost = cluster.host(cluster.primary());
        NodeId[] asleep = {lost.node()};
        cluster.invariants().stepHook((node, step) -> {
            if (step.getClass().getSimpleName().equals("Call") && asleep[0].equals(lost.node())) {
                asleep[0] = node;
                cluster.host(node).agent().program().stop();
            }
        });
        lost.powerOff();
        cluster.run(millis(chance, 8_000, 12_000));
        SimulatedHost sleeper = cluster.host(asleep[0]);
        if (sleeper != lost) {
            sleeper.server().start();
        }
        cluster.run(millis(chance, 1_500, 4_000));
        sleeper.agent().program().resume();
        cluster.scheduler().after(chance.millis(1, 3), sleeper.agent().program()::kill);
        cluster.run(millis(chance, 500, 1_000));
        lost.boot();
    }),
    /// A candidate reads its promotion so late that another node has already been promoted.
    HEARS_LATE((cluster, chance) -> {
        SimulatedHost lost = cluster.host(cluster.primary());
        lost.powerOff();
        boolean[] done = {false};
        cluster.invariants().stepHook((node, step) -> {
            String name = step.getClass().getSimpleName();
            if (!done[0] && (name.equals("Claim") || name.equals("Accept"))) {
                done[0] = true;
                cluster.host(node).agent().program().stop();
                cluster.scheduler().after(chance.millis(2_000, 9_000), () -> {
                    cluster.network().slow(SimulatedKafka.ADDRESS, "n" + node, chance.millis(500, 4_000));
                    cluster.host(node).agent().program().resume();
                });
            }
        });
        cluster.run(millis(chance, 12_000, 16_000));
        lost.boot();
    }),
    /// The primary loses Kafka and returns while the election is open.
    COMES_BACK((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromKafka(primary);
        cluster.run(millis(chance, 3_300, 5_000));
        cluster.network().heal();
        cluster.run(millis(chance, 500, 1_000));
    }),
    /// All standbys are lost, and the primary's server crashes.
    ALONE((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        others(cluster, primary).forEach(SimulatedHost::powerOff);
        cluster.run(millis(chance, 100, 2_000));
        primary.server().kill();
        cluster.runUntil(each -> primary.server().isWritable(), Duration.ofSeconds(60));
        others(cluster, primary).forEach(SimulatedHost::boot);
    }),
    /// The primary loses its peers first and Kafka later.
    CUT_OFF_TWICE((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromPeers(primary);
        cluster.run(millis(chance, 3_200, 5_000));
        faults.cutFromKafka(primary);
        cluster.run(millis(chance, 4_000, 8_000));
    }),
    /// A bulk load has not reached the standbys when the primary's host is lost.
    BULK_LOAD((cluster, chance) -> {
        Faults faults = new Faults(cluster, List.of());
        SimulatedHost primary = cluster.host(cluster.primary());
        faults.cutFromPeers(primary);
        primary.server().load(3 * SimulationSettings.MAXIMUM_LAG);
        cluster.run(millis(chance, 600, 1_500));
        primary.powerOff();
        cluster.network().heal();
        cluster.run(millis(chance, 5_000, 9_000));
        primary.boot();
    }),
    /// The service loses contact with the standby that confirmed commits. The synchronous set changes to a lagging
    /// standby, and then the primary is lost.
    SET_CHANGES((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        List<SimulatedHost> others = others(cluster, primary);
        NodeId late = others.getFirst().node();
        cluster.network().slow(primary.address(), others.getFirst().address(), chance.millis(1_000, 3_000));
        Faults faults = new Faults(cluster, List.of());
        others.stream().skip(1).forEach(faults::cutFromKafka);
        cluster.reaches(
                each -> each.view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.standbys().equals(List.of(late)))
                        .isPresent(),
                Duration.ofSeconds(20));
        cluster.run(millis(chance, 0, 900));
        primary.powerOff();
        cluster.run(millis(chance, 4_000, 8_000));
        cluster.network().heal();
        primary.boot();
    }),
    OWNER_STANDS((cluster, _) -> new ElectionDrills(cluster).ownerSuspended()),
    OWNER_CHANGES_LATE((cluster, _) -> new ControlPlaneDrills(cluster).ownerChangesLate()),
    OWNER_CHANGES_AFTER_STALL((cluster, _) -> new KafkaStallDrills(cluster).ownerChangesAfterStall()),
    PRIMARY_ZONE_LOST((cluster, _) -> new KafkaStallDrills(cluster).primaryZoneLost(false)),
    HEARTBEAT_HELD_BACK((cluster, _) -> new KafkaStallDrills(cluster).primaryZoneLost(true)),
    RENEWS_ONCE_AFTER_STALL((cluster, _) -> new KafkaStallDrills(cluster).renewsOnceAfterStall()),
    PRIMARY_RECONNECTS_LAST((cluster, _) -> new KafkaStallDrills(cluster).primaryReconnectsLast()),
    PROMISES_LATE((cluster, _) -> new ElectionDrills(cluster).promisesLate()),
    SET_GROWS((cluster, _) -> new ElectionDrills(cluster).setGrows()),
    CONFIRMER_RESTORED((cluster, _) -> new ElectionDrills(cluster).confirmerRestored()),
    SUCCESSOR_LOST_ALONE((cluster, _) -> new ElectionDrills(cluster).successorLostAlone()),
    CONFIRMER_REVERTED((cluster, _) -> new ElectionDrills(cluster).confirmerReverted()),
    ZONE_LOST((cluster, _) -> new ControlPlaneDrills(cluster).zoneLost()),
    MAJORITY_CUT_OFF((cluster, _) -> new ControlPlaneDrills(cluster).majorityCutOff()),
    WITNESS_LOST_LAST((cluster, _) -> new ControlPlaneDrills(cluster).witnessLostLast()),
    VOTER_FORGETS((cluster, _) -> new ControlPlaneDrills(cluster).voterForgets()),
    STANDALONE_WITHOUT_KAFKA((cluster, _) -> new StandaloneDrills(cluster).withoutKafka()),
    OUTAGE_AFTER_LAST_STANDBY((cluster, _) -> new StandaloneDrills(cluster).kafkaFailsAfterLastStandby()),
    OUTAGE_AFTER_FAILOVER((cluster, _) -> new StandaloneDrills(cluster).kafkaFailsAfterFailover()),
    STANDBY_UNACKNOWLEDGED((cluster, _) -> new StandaloneDrills(cluster).standbyUnacknowledged()),
    PRIMARY_AND_SERVICES_LOST((cluster, _) -> new ControlPlaneDrills(cluster).primaryAndServicesLost()),
    LAG_AND_SERVICES_LOST((cluster, _) -> new ControlPlaneDrills(cluster).lagAndServicesLost()),
    KAFKA_DATA_LOST((cluster, _) -> new ControlPlaneDrills(cluster).kafkaDataLost()),
    STALE_VIEW_OFFERED((cluster, _) -> new ControlPlaneDrills(cluster).staleViewOffered()),
    SET_CHANGE_RESTORED((cluster, _) -> new ControlPlaneDrills(cluster).setChangeRestored()),
    NEW_CLUSTER_LOSES_LOG((cluster, _) -> new ControlPlaneDrills(cluster).newClusterLosesLog()),
    SECOND_AGENT_DURING_RESTORE((cluster, _) -> new ControlPlaneDrills(cluster).secondAgentDuringRestore()),
    REGISTERED_WHILE_CUT_OFF((cluster, _) -> new LifecycleDrills(cluster).registeredWhileCutOff()),
    REGISTERED_BEFORE_OUTAGE((cluster, _) -> new LifecycleDrills(cluster).registeredBeforeOutage()),
    REMOVED_WHILE_CUT_OFF((cluster, _) -> new LifecycleDrills(cluster).removedWhileCutOff()),
    STANDBYS_RESTORED((cluster, _) -> new LifecycleDrills(cluster).standbysRestored()),
    OLD_HISTORY_RETURNS((cluster, _) -> new LifecycleDrills(cluster).oldHistoryReturns()),
    RESTORED_UNNOTICED((cluster, _) -> new LifecycleDrills(cluster).restoredUnnoticed()),
    OLD_VIEW_RETURNS((cluster, _) -> new LifecycleDrills(cluster).oldViewReturns()),
    DETACHED_DURING_SWITCHOVER((cluster, _) -> new LifecycleDrills(cluster).detachedDuringSwitchover()),
    LOST_DURING_RESTART((cluster, _) -> new LifecycleDrills(cluster).lostDuringRestart()),
    /// As [#READER_LAGS], with markers for another cluster at the head of the backlog.
    EARLIER_MARKERS_ARRIVE((cluster, chance) -> {
        SimulatedHost primary = cluster.host(cluster.primary());
        new Faults(cluster, List.of()).cutFromPeers(primary);
        cluster.run(millis(chance, 3_500, 5_000));
        cluster.services().members().forEach(service -> {
            service.queueNeighborMarker(chance.millis(3_300, 3_600));
            service.queueNeighborMarker(chance.millis(7_000, 7_500));
            service.lag(chance.millis(12_000, 14_000));
        });
        delayKafkaResponses(cluster, primary);
        cluster.run(millis(chance, 14_000, 16_000));
    }),
    SERVICE_OVERLOADED((cluster, _) -> new ControlPlaneDrills(cluster).serviceOverloaded()),

    QUIET_HOST_LOST((cluster, _) -> new ControlPlaneDrills(cluster).quietHostLost()),
    RESTART_ACROSS_TAKEOVERS((cluster, _) -> new OperationDrills(cluster).restartAcrossTakeovers()),
    FAULTS_DURING_OPERATIONS((cluster, _) -> new OperationDrills(cluster).faultsDuringOperations()),
    LOST_AFTER_EVACUATION((cluster, _) -> new OperationDrills(cluster).lostAfterEvacuation()),
    SITE_SWITCHED((cluster, _) -> new OperationDrills(cluster).siteSwitched()),
    SITE_CUT_OFF((cluster, _) -> new OperationDrills(cluster).siteCutOff()),
    SITE_LOST((cluster, _) -> new OperationDrills(cluster).siteLost()),
    CONFIRMER_RESTARTS((cluster, _) -> new BusyDrills(cluster).confirmerRestarts()),
    EARLIER_CONFIRMER_RESTARTS((cluster, _) -> new BusyDrills(cluster).confirmerWithEarlierAgentRestarts()),
    BEST_STANDBY_RECOVERS((cluster, _) -> new BusyDrills(cluster).bestStandbyRecovers()),
    LONG_REPLAY((cluster, _) -> new BusyDrills(cluster).longReplay()),
    LONG_TAIL((cluster, _) -> new BusyDrills(cluster).longTail()),
    LONG_CHECKPOINT((cluster, _) -> new BusyDrills(cluster).longCheckpoint()),
    LOST_INSIDE_RECORD((cluster, _) -> new BusyDrills(cluster).lostInsideRecord()),
    REWIND_UNDER_LOAD((cluster, _) -> new BusyDrills(cluster).rewindUnderLoad()),
    REWIND_WITHOUT_WAL((cluster, _) -> new BusyDrills(cluster).rewindWithoutWal()),
    LOST_WITH_UNACKNOWLEDGED_LOAD((cluster, _) -> new BusyDrills(cluster).lostWithUnacknowledgedLoad()),
    DETACHED_BEFORE_SHUTDOWN((cluster, _) -> new LifecycleDrills(cluster).detachedBeforeShutdown()),
    LOST_DURING_REINIT((cluster, _) -> new BusyDrills(cluster).lostDuringReinit()),
    DIVERGED_BUT_NOT_REPLAYED((cluster, _) -> new BusyDrills(cluster).divergedButNotReplayed()),
    SYNCHRONOUS_SET_CLEARED((cluster, _) -> new BusyDrills(cluster).synchronousSetCleared()),
    UNRECORDED_TIMELINE_INHERITED((cluster, _) -> new BusyDrills(cluster).unrecordedTimelineInherited()),
    PROMOTED_TWICE((cluster, _) -> new TimelineDrills(cluster).promotedTwice()),
    PROMOTION_REPORTED_LATE((cluster, _) -> new TimelineDrills(cluster).promotionReportedLate()),
    NON_VOTER_REQUESTED((cluster, _) -> new RequestDrills(cluster).nonVoterRequested()),
    NON_VOTER_REQUESTED_WHILE_CUT_OFF((cluster, _) -> new RequestDrills(cluster).nonVoterRequestedWhileCutOff()),
    REQUESTED_NODE_LOST((cluster, _) -> new RequestDrills(cluster).requestedNodeLost()),
    SWITCHOVER_WHILE_HALTED((cluster, _) -> new RequestDrills(cluster).switchoverWhileHalted()),
    AGENT_PAUSED((cluster, _) -> new AvailabilityDrills(cluster).agentPaused()),
    ROLLING_REBOOT((cluster, _) -> new AvailabilityDrills(cluster).rollingReboot()),
    REBOOTS_WITHOUT_KAFKA((cluster, _) -> new AvailabilityDrills(cluster).rebootsWithoutKafka()),
    EXCUSED_STANDBYS_RETURN((cluster, _) -> new AvailabilityDrills(cluster).excusedStandbysReturn()),
    RESUMES_AFTER_RELEASE((cluster, _) -> new AvailabilityDrills(cluster).resumesAfterRelease()),
    CUT_OFF_AFTER_CONSENT((cluster, _) -> new AvailabilityDrills(cluster).cutOffAfterConsent()),
    EMERGENCY_PROMOTION((cluster, _) -> new AvailabilityDrills(cluster).emergencyPromotion()),
    LONG_LEASE((cluster, _) -> new AvailabilityDrills(cluster).longLease()),
    LEASE_SHORTENED((cluster, _) -> new AvailabilityDrills(cluster).leaseShortened()),
    FIT_STANDBY_IS_BEHIND((cluster, _) -> new FitnessDrills(cluster).fitStandbyIsBehind()),
    PRE_PROMOTE_FAILS((cluster, _) -> new FitnessDrills(cluster).prePromoteFails()),
    LOST_AFTER_PRIORITY_CHANGE((cluster, _) -> new OperationDrills(cluster).lostAfterPriorityChange()),
    NO_STANDBY_IS_FIT((cluster, _) -> new FitnessDrills(cluster).noStandbyIsFit()),
    DAMAGED_BEFORE_SWITCHOVER((cluster, _) -> new FitnessDrills(cluster).damagedBeforeSwitchover()),
    DRILL_ACROSS_TAKEOVERS((cluster, _) -> new OperationDrills(cluster).drillAcrossTakeovers()),
    RESTART_IN_WINDOW((cluster, _) -> new OperationDrills(cluster).restartInWindow()),
    DRILL_WITH_PRIORITIES((cluster, _) -> new OperationDrills(cluster).drillWithPriorities()),
    CLUSTER_DETACHED((cluster, _) -> new AvailabilityDrills(cluster).detached());

    private final BiConsumer<SimulatedCluster, SeededRandom> scenario;

    Drill(BiConsumer<SimulatedCluster, SeededRandom> scenario) {
        this.scenario = scenario;
    }

    public void run(SimulatedCluster cluster) {
        scenario.accept(cluster, cluster.chance());
        cluster.invariants().stepHook((_, _) -> {});
        cluster.services().members().forEach(service -> service.lag(0));
        cluster.network().heal();
    }

    /// Acknowledgments arrive in time to renew the lease, but news of another primary arrives too late to help.
    private static void delayKafkaResponses(SimulatedCluster cluster, SimulatedHost primary) {
        cluster.network().slow(SimulatedKafka.ADDRESS, primary.address(), 1_700_000_000L);
    }

    private static Duration millis(SeededRandom chance, long min, long max) {
        return Duration.ofNanos(chance.millis(min, max));
    }

    private static List<SimulatedHost> others(SimulatedCluster cluster, SimulatedHost excluded) {
        return cluster.hosts().stream().filter(host -> host != excluded).toList();
    }
}
