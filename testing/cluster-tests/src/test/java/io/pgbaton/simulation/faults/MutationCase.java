package io.pgbaton.simulation.faults;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Disabled rules, the drill that targets them, and the number of seeds within which a violation must be found.
public record MutationCase(Set<Mutation> without, Optional<Drill> drill, int seeds) {

    /// The cases that CI runs.
    public static final List<MutationCase> ALL = List.of(
            new MutationCase(
                    Set.of(Mutation.NO_BARRIER, Mutation.ANSWERS_OVERTAKE), Optional.of(Drill.READER_LAGS), 20),
            new MutationCase(
                    Set.of(Mutation.MIX_ROUTES, Mutation.ANSWERS_OVERTAKE, Mutation.CLAIMS_UNSEEN),
                    Optional.of(Drill.ROUTES_CHANGE),
                    10),
            new MutationCase(
                    Set.of(Mutation.LATE_ACK, Mutation.ANSWERS_OVERTAKE, Mutation.CLAIMS_UNSEEN),
                    Optional.of(Drill.ROUTES_CHANGE),
                    10),
            new MutationCase(
                    Set.of(Mutation.EARLIER_MARKER, Mutation.ANSWERS_OVERTAKE),
                    Optional.of(Drill.EARLIER_MARKERS_ARRIVE),
                    20),
            new MutationCase(Set.of(Mutation.LAG_IGNORED), Optional.of(Drill.SERVICE_OVERLOADED), 10),
            new MutationCase(Set.of(Mutation.REPEATS_IGNORED), Optional.of(Drill.QUIET_HOST_LOST), 10),
            new MutationCase(Set.of(Mutation.SLOW_STANDBYS), Optional.of(Drill.QUIET_HOST_LOST), 10),
            new MutationCase(Set.of(Mutation.WAIT_LESS), Optional.of(Drill.CUT_OFF_TWICE), 5),
            new MutationCase(Set.of(Mutation.DOWN_DECIDES), Optional.of(Drill.HANGS_AND_GOES_ON), 20),
            new MutationCase(Set.of(Mutation.EARLY_ELECTION_DECIDES), Optional.of(Drill.ROUTES_CHANGE), 10),
            new MutationCase(Set.of(Mutation.FIRST_PROMISE_DECIDES), Optional.of(Drill.PROMISES_LATE), 10),
            new MutationCase(Set.of(Mutation.NO_REAFFIRM), Optional.of(Drill.COMES_BACK), 5),
            new MutationCase(Set.of(Mutation.NO_FENCED_CANDIDATE), Optional.of(Drill.ALONE), 5),
            new MutationCase(Set.of(Mutation.IGNORE_GRANT), Optional.of(Drill.ROUTES_CHANGE), 10),
            new MutationCase(Set.of(Mutation.FORGET_GRANT), Optional.of(Drill.GRANTOR_RESTARTS), 10),
            new MutationCase(Set.of(Mutation.FIRST_ACK), Optional.of(Drill.HEARS_LATE), 20),
            new MutationCase(Set.of(Mutation.NO_GUARD), Optional.of(Drill.AGENT_SLEEPS), 20),
            new MutationCase(Set.of(Mutation.RELEASE_EARLY), Optional.of(Drill.HANDS_OVER), 10),
            new MutationCase(Set.of(Mutation.NO_SIGNAL_AT_REST), Optional.of(Drill.AGENT_SLEEPS), 5),
            new MutationCase(Set.of(Mutation.NO_LAG_LIMIT), Optional.of(Drill.BULK_LOAD), 5),
            new MutationCase(Set.of(Mutation.REWIND_BELIEVED), Optional.of(Drill.REWINDS_IN_VAIN), 10),
            new MutationCase(Set.of(Mutation.QUORUM_UNPROVEN), Optional.of(Drill.SET_CHANGES), 50),
            new MutationCase(Set.of(Mutation.EVERY_SET_REQUIRED), Optional.of(Drill.SET_GROWS), 10),
            new MutationCase(Set.of(Mutation.NO_GRACE), Optional.of(Drill.ZONE_LOST), 5),
            new MutationCase(Set.of(Mutation.GRACE_NOT_AWAITED), Optional.of(Drill.MAJORITY_CUT_OFF), 10),
            new MutationCase(Set.of(Mutation.GRACE_UNBOUNDED), Optional.of(Drill.MAJORITY_CUT_OFF), 10),
            new MutationCase(Set.of(Mutation.WITNESS_IGNORES_GRANT), Optional.of(Drill.WITNESS_LOST_LAST), 20),
            new MutationCase(Set.of(Mutation.VOTES_AFTER_RESTART), Optional.of(Drill.VOTER_FORGETS), 20),
            new MutationCase(Set.of(Mutation.NO_STANDALONE), Optional.of(Drill.STANDALONE_WITHOUT_KAFKA), 5),
            new MutationCase(Set.of(Mutation.STANDALONE_LATE), Optional.of(Drill.REGISTERED_BEFORE_OUTAGE), 5),
            new MutationCase(Set.of(Mutation.STANDALONE_IN_NEXT_VIEW), Optional.of(Drill.OUTAGE_AFTER_LAST_STANDBY), 5),
            new MutationCase(Set.of(Mutation.STANDALONE_UNKNOWN), Optional.of(Drill.STANDBY_UNACKNOWLEDGED), 10),
            new MutationCase(Set.of(Mutation.POSITION_NOT_REPORTED), Optional.of(Drill.PRIMARY_AND_SERVICES_LOST), 10),
            new MutationCase(Set.of(Mutation.POSITION_NOT_CLAIMED), Optional.of(Drill.LAG_AND_SERVICES_LOST), 10),
            new MutationCase(Set.of(Mutation.ANY_OFFER), Optional.of(Drill.STALE_VIEW_OFFERED), 10),
            new MutationCase(Set.of(Mutation.RESTORED_SET_TRUSTED), Optional.of(Drill.SET_CHANGE_RESTORED), 50),
            new MutationCase(Set.of(Mutation.FIRST_VIEW_NOT_STORED), Optional.of(Drill.NEW_CLUSTER_LOSES_LOG), 30),
            new MutationCase(Set.of(Mutation.NO_TAIL), Optional.of(Drill.DETACHED_DURING_SWITCHOVER), 10),
            new MutationCase(Set.of(Mutation.TAIL_OPTIONAL), Optional.of(Drill.DETACHED_DURING_SWITCHOVER), 20),
            new MutationCase(Set.of(Mutation.SAMPLE_NOT_READ), Optional.of(Drill.OWNER_CHANGES_LATE), 10),
            new MutationCase(Set.of(Mutation.HEARTBEATS_NOT_COUNTED), Optional.of(Drill.OWNER_CHANGES_AFTER_STALL), 10),
            new MutationCase(Set.of(Mutation.LATE_HEARTBEAT_RESTARTS), Optional.of(Drill.HEARTBEAT_HELD_BACK), 10),
            new MutationCase(Set.of(Mutation.LATE_HEARTBEAT_IGNORED), Optional.of(Drill.RENEWS_ONCE_AFTER_STALL), 10),
            new MutationCase(Set.of(Mutation.NO_PROBES), Optional.of(Drill.PRIMARY_ZONE_LOST), 5),
            new MutationCase(Set.of(Mutation.PROBES_FAIL), Optional.of(Drill.PRIMARY_RECONNECTS_LAST), 5),
            new MutationCase(Set.of(Mutation.STOP_ASSUMED), Optional.of(Drill.REGISTERED_WHILE_CUT_OFF), 5),
            new MutationCase(Set.of(Mutation.STOP_ASSUMED), Optional.of(Drill.REMOVED_WHILE_CUT_OFF), 5),
            new MutationCase(Set.of(Mutation.RESTORE_FOLLOWS), Optional.of(Drill.STANDBYS_RESTORED), 5),
            new MutationCase(Set.of(Mutation.RESTORE_VOTES), Optional.of(Drill.STANDBYS_RESTORED), 5),
            new MutationCase(Set.of(Mutation.MEMBERS_KEPT), Optional.of(Drill.OLD_HISTORY_RETURNS), 10),
            new MutationCase(Set.of(Mutation.OLD_CONNECTION_TRUSTED), Optional.of(Drill.RESTORED_UNNOTICED), 10),
            new MutationCase(Set.of(Mutation.NO_LAG_LIMIT), Optional.of(Drill.LOST_DURING_RESTART), 10),
            new MutationCase(Set.of(Mutation.STEP_NOT_STORED), Optional.of(Drill.RESTART_ACROSS_TAKEOVERS), 10),
            new MutationCase(Set.of(Mutation.EVACUATION_IGNORED), Optional.of(Drill.LOST_AFTER_EVACUATION), 10),
            new MutationCase(Set.of(Mutation.SITE_IGNORED), Optional.of(Drill.SITE_LOST), 10),
            new MutationCase(Set.of(Mutation.STOP_ASSUMED), Optional.of(Drill.SITE_CUT_OFF), 10),
            new MutationCase(Set.of(Mutation.WAL_FILES_NOT_READ), Optional.of(Drill.CONFIRMER_RESTARTS), 10),
            new MutationCase(Set.of(Mutation.PROGRESS_NOT_REPORTED), Optional.of(Drill.BEST_STANDBY_RECOVERS), 10),
            new MutationCase(Set.of(Mutation.PROGRESS_NOT_REPORTED), Optional.of(Drill.LONG_REPLAY), 10),
            new MutationCase(Set.of(Mutation.PROGRESS_NOT_REPORTED), Optional.of(Drill.LONG_CHECKPOINT), 10),
            new MutationCase(Set.of(Mutation.FIXED_PROMOTE_TIMEOUT), Optional.of(Drill.LONG_REPLAY), 10),
            new MutationCase(Set.of(Mutation.FIXED_TAIL_TIMEOUT), Optional.of(Drill.LONG_TAIL), 10),
            new MutationCase(Set.of(Mutation.PARTIAL_RECORD_DIVERGES), Optional.of(Drill.LOST_INSIDE_RECORD), 10),
            new MutationCase(Set.of(Mutation.REINIT_IGNORES_ELECTION), Optional.of(Drill.LOST_DURING_REINIT), 10),
            new MutationCase(
                    Set.of(Mutation.FINAL_POSITION_NOT_REPORTED), Optional.of(Drill.DETACHED_BEFORE_SHUTDOWN), 100),
            new MutationCase(
                    Set.of(Mutation.LAG_LIMIT_DESPITE_PROOF), Optional.of(Drill.LOST_WITH_UNACKNOWLEDGED_LOAD), 10),
            new MutationCase(Set.of(Mutation.UNAPPLIED_WAL_CLONED), Optional.of(Drill.DIVERGED_BUT_NOT_REPLAYED), 10),
            new MutationCase(Set.of(Mutation.MANUAL_SET_KEPT), Optional.of(Drill.SYNCHRONOUS_SET_CLEARED), 10),
            new MutationCase(
                    Set.of(Mutation.CRASHED_PROMOTION_CLONED), Optional.of(Drill.UNRECORDED_TIMELINE_INHERITED), 10),
            new MutationCase(Set.of(Mutation.UNRECORDED_ANCESTOR_CLONED), Optional.of(Drill.PROMOTED_TWICE), 20),
            new MutationCase(Set.of(Mutation.LATE_TIMELINE_IGNORED), Optional.of(Drill.PROMOTION_REPORTED_LATE), 10),
            new MutationCase(Set.of(Mutation.NO_RETENTION), Optional.of(Drill.REWIND_UNDER_LOAD), 10),
            new MutationCase(Set.of(Mutation.STUCK_START_IGNORED), Optional.of(Drill.REWIND_WITHOUT_WAL), 10),
            new MutationCase(Set.of(Mutation.WAL_FILES_NOT_READ), Optional.empty(), 150),
            new MutationCase(Set.of(Mutation.NAMED_NODE_IGNORED), Optional.of(Drill.NON_VOTER_REQUESTED), 10),
            new MutationCase(Set.of(Mutation.NAMED_NODE_IGNORED), Optional.of(Drill.REQUESTED_NODE_LOST), 10),
            new MutationCase(Set.of(Mutation.STOP_ASSUMED), Optional.of(Drill.NON_VOTER_REQUESTED_WHILE_CUT_OFF), 10),
            new MutationCase(Set.of(Mutation.SWITCHOVER_ACCEPTS_LOSS), Optional.of(Drill.SWITCHOVER_WHILE_HALTED), 10),
            new MutationCase(Set.of(Mutation.STRICT_STARTS_LATE), Optional.of(Drill.OLD_HISTORY_RETURNS), 10),
            new MutationCase(Set.of(Mutation.NO_KEEPER), Optional.of(Drill.AGENT_PAUSED), 10),
            new MutationCase(Set.of(Mutation.KEEPER_UNBOUNDED), Optional.of(Drill.AGENT_PAUSED), 10),
            new MutationCase(Set.of(Mutation.KEEPER_NEEDS_NO_GRANT), Optional.of(Drill.AGENT_SLEEPS), 10),
            new MutationCase(Set.of(Mutation.SHUTDOWN_NOT_ANNOUNCED), Optional.of(Drill.ROLLING_REBOOT), 10),
            new MutationCase(Set.of(Mutation.NO_ABSENCE), Optional.of(Drill.REBOOTS_WITHOUT_KAFKA), 10),
            new MutationCase(Set.of(Mutation.NO_OFFLINE_START), Optional.of(Drill.REBOOTS_WITHOUT_KAFKA), 10),
            new MutationCase(Set.of(Mutation.ABSENCE_FORGOTTEN), Optional.of(Drill.EXCUSED_STANDBYS_RETURN), 10),
            new MutationCase(Set.of(Mutation.RESUMES_WITHOUT_CONSENT), Optional.of(Drill.RESUMES_AFTER_RELEASE), 10),
            new MutationCase(Set.of(Mutation.CONSENT_NOT_BINDING), Optional.of(Drill.CUT_OFF_AFTER_CONSENT), 10),
            new MutationCase(Set.of(Mutation.CONFIGURED_GRANT), Optional.of(Drill.LONG_LEASE), 10),
            new MutationCase(Set.of(Mutation.CONFIGURED_GRANT_AT_START), Optional.of(Drill.LONG_LEASE), 10),
            new MutationCase(Set.of(Mutation.FORMER_LEASE_IGNORED), Optional.of(Drill.LEASE_SHORTENED), 10),
            new MutationCase(Set.of(Mutation.ATTACH_ASSUMED), Optional.of(Drill.CLUSTER_DETACHED), 10),
            new MutationCase(Set.of(Mutation.ANY_AGENT), Optional.of(Drill.SECOND_AGENT), 5),
            new MutationCase(Set.of(Mutation.FIRST_AGENT_KEPT), Optional.of(Drill.SECOND_AGENT_DURING_RESTORE), 10),
            new MutationCase(Set.of(Mutation.NO_FIRST_WINS), Optional.of(Drill.OWNER_STANDS), 30),
            new MutationCase(Set.of(Mutation.ANY_PLACE), Optional.of(Drill.MISPLACED_RECORDS), 5),
            new MutationCase(Set.of(Mutation.ANY_SIGNER), Optional.of(Drill.STRANGER_WRITES), 5),
            new MutationCase(Set.of(Mutation.ANY_CONNECTION), Optional.of(Drill.SLEEPS_BEFORE_THE_CALL), 150));

    @Override
    public String toString() {
        return without + drill.map(each -> " in " + each).orElse("");
    }
}
