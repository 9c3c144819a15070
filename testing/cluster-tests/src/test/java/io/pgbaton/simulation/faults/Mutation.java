package io.pgbaton.simulation.faults;

/// A disabled rule, used to verify that the invariant checks detect its absence. Each is applied at a boundary of
/// the simulation; production code has no such switch.
public enum Mutation {
    /// F2: silence is trusted without a marker.
    NO_BARRIER,
    /// F2: a marker that was sent for another cluster before the silence began proves it.
    EARLIER_MARKER,
    /// O7: timeouts expire while the awaited report is in the service's backlog.
    LAG_IGNORED,
    /// O8: a heartbeat that repeats the previous one does not restart the node's silence.
    REPEATS_IGNORED,
    /// O9: a description that was lost in a Kafka outage is sent again only at the regular interval.
    DESCRIPTION_NOT_REPEATED,
    /// O9: an agent process without a description counts as an agent of an earlier release.
    UNDESCRIBED_IS_OUTDATED,
    /// L10: standbys report every two seconds, even without grant requests.
    SLOW_STANDBYS,
    /// F1: the service waits a third of the lease.
    WAIT_LESS,
    /// F1, L4: "server down" counts as a release.
    DOWN_DECIDES,
    /// F1: an election that opened before the silence was complete counts as the end of the lease.
    EARLY_ELECTION_DECIDES,
    /// F1a: voters do not probe the primary's agent.
    NO_PROBES,
    /// F1a: voters report a loss of contact although the primary's agent responds.
    PROBES_FAIL,
    /// F1a: the primary's first heartbeat after a stall restarts the wait, as a second one does.
    LATE_HEARTBEAT_RESTARTS,
    /// F1a: the primary's first heartbeat after a stall adds nothing to its lease.
    LATE_HEARTBEAT_IGNORED,
    /// F4: a standby that has not promised does not count as running, so the first late promise decides.
    FIRST_PROMISE_DECIDES,
    /// O4: readers accept any view as the successor of their own.
    NO_FIRST_WINS,
    /// F10: the primary's return during an election is ignored.
    NO_REAFFIRM,
    /// F5: the fenced old primary's responses are ignored.
    NO_FENCED_CANDIDATE,
    /// F3: an agent promises while its grant is still valid.
    IGNORE_GRANT,
    /// L7: a restart forgets the outstanding grant.
    FORGET_GRANT,
    /// L1: an acknowledgment after expiry renews the lease.
    LATE_ACK,
    /// L1: an acknowledgment renews the lease while only the peer route holds.
    MIX_ROUTES,
    /// L1c: the first acknowledgment of a term starts the lease without a claim.
    FIRST_ACK,
    /// L3: no guard.
    NO_GUARD,
    /// L4: the release is reported before the server has stopped.
    RELEASE_EARLY,
    /// L5: an old primary's data directory has no `standby.signal`.
    NO_SIGNAL_AT_REST,
    /// L6: `pg_promote` is called over any available connection.
    ANY_CONNECTION,
    /// F5, S3: a primary reports a view version before commits wait for that view's standbys.
    QUORUM_UNPROVEN,

    /// R2: a rewind is trusted by its exit status and is not recorded.
    REWIND_BELIEVED,
    /// F5, F6: a standby is promoted regardless of its lag.
    NO_LAG_LIMIT,
    /// D2: any agent that uses a node's ID is trusted.
    ANY_AGENT,
    /// D2, O6: the first agent that reports for a node is still trusted after the view is restored.
    FIRST_AGENT_KEPT,
    /// D1: a record is accepted under any key and in any partition.
    ANY_PLACE,
    /// D3: a record is accepted with any signature or none.
    ANY_SIGNER,
    /// L8: the primary uses no grace period.
    NO_GRACE,
    /// L8: an election does not wait for the grace period.
    GRACE_NOT_AWAITED,
    /// L8: a majority extends the lease without a limit.
    GRACE_UNBOUNDED,
    /// L8: a witness promises while its grant is still valid.
    WITNESS_IGNORES_GRANT,
    /// L8: an agent that starts during an election votes as if it had promised nothing.
    VOTES_AFTER_RESTART,
    /// L9: the primary never runs standalone.
    NO_STANDALONE,
    /// L9: a newly registered primary runs standalone only after its promotion is confirmed.
    STANDALONE_LATE,
    /// L9: the view that removes the last electable standby does not let the primary run standalone.
    STANDALONE_IN_NEXT_VIEW,
    /// L9: the failover service does not know that the primary may run standalone.
    STANDALONE_UNKNOWN,
    /// F5b: voters do not report the primary's position.
    POSITION_NOT_REPORTED,
    /// F5b: claims do not carry the primary's position.
    POSITION_NOT_CLAIMED,
    /// O1: a new owner counts a silence from a sampled offset without reading on from it.
    SAMPLE_NOT_READ,
    /// O1: a new owner does not count the heartbeats after the sample from before a stall.
    HEARTBEATS_NOT_COUNTED,
    /// O6: any offered view is restored at once.
    ANY_OFFER,
    /// O6: the synchronous set of a restored view counts as the only one in effect.
    RESTORED_SET_TRUSTED,
    /// O6: a node adopts its first view before it has stored one.
    FIRST_VIEW_NOT_STORED,
    /// F5a: a candidate does not fetch the old primary's WAL tail.
    NO_TAIL,
    /// F5a: a candidate that cannot fetch a required WAL tail is promoted anyway.
    TAIL_OPTIONAL,
    /// C1, C2, P6: a silent primary counts as stopped without an operator's confirmation.
    STOP_ASSUMED,
    /// C1: a server in a point-in-time recovery follows the primary.
    RESTORE_FOLLOWS,
    /// C1: a server in a point-in-time recovery responds to an election.
    RESTORE_VOTES,
    /// C1: a registration keeps the previous members electable.
    MEMBERS_KEPT,
    /// C1: a standby that appears to stream adopts a new term without comparing its history with the primary's.
    OLD_CONNECTION_TRUSTED,
    /// P3: the view does not record that a step has begun.
    STEP_NOT_STORED,
    /// P4: an evacuation moves the primary, but excludes no node.
    EVACUATION_IGNORED,
    /// P5: the nodes of the standby site are ordinary standbys.
    SITE_IGNORED,
    /// F4a: a standby responds to an election with the position that its server reports.
    WAL_FILES_NOT_READ,
    /// F4a: the failover service takes the replay position from an agent of an earlier release for the end of its WAL.
    REPLAY_POSITION_TRUSTED,
    /// F4, F9: heartbeats report no progress, so the failover service's timeouts are fixed.
    PROGRESS_NOT_REPORTED,
    /// F9: the agent's timeout counts from the call of `pg_promote`.
    FIXED_PROMOTE_TIMEOUT,
    /// F5a: the timeout applies to the whole copy of the WAL tail.
    FIXED_TAIL_TIMEOUT,
    /// F5a: the release of a switchover has the last observed position instead of the end of the WAL.
    FINAL_POSITION_NOT_REPORTED,
    /// F5: the lag limit also excludes a standby that has every acknowledged commit.
    LAG_LIMIT_DESPITE_PROOF,
    /// R2: an incomplete record beyond the fork counts as a divergence.
    PARTIAL_RECORD_DIVERGES,
    /// R2: a server whose recovery needs recycled WAL is not repaired.
    STUCK_START_IGNORED,
    /// R2: a reinitialization continues although an election needs the old data.
    REINIT_IGNORES_ELECTION,
    /// R2: every election cancels a reinitialization, even if the primary keeps running.
    REINIT_ENDS_AT_ANY_ELECTION,
    /// R2: a node is cloned if `pg_rewind` finds the fork but requires no rewind.
    UNAPPLIED_WAL_CLONED,
    /// R4: the timeline of a promotion that the view did not record is never compared with the primary's.
    CRASHED_PROMOTION_CLONED,
    /// R4: an ancestor of a shared timeline conflicts if the view lacks it.
    UNRECORDED_ANCESTOR_CLONED,
    /// R4: a timeline that is first reported during an election is recorded under the reaffirmed term.
    LATE_TIMELINE_IGNORED,
    /// S3: a manual change of `synchronous_standby_names` stays in effect.
    MANUAL_SET_KEPT,
    /// R3: no WAL is retained for absent nodes.
    NO_RETENTION,
    /// F12: an election ignores the node that its request names.
    NAMED_NODE_IGNORED,
    /// F5: a switchover overrides a halt, as `accept-loss` does.
    SWITCHOVER_ACCEPTS_LOSS,
    /// C1: in strict mode, the commits of a newly registered primary do not wait until a standby streams.
    STRICT_STARTS_LATE,
    /// L11: a standby grants the configured lease, but confirms the requested one.
    CONFIGURED_GRANT,
    /// L11: a restarted agent assumes a grant of the configured lease.
    CONFIGURED_GRANT_AT_START,
    /// L11: the failover service waits only for the new lease, although the primary may hold the former.
    FORMER_LEASE_IGNORED,
    /// L12: only the agent renews the lease.
    NO_KEEPER,
    /// L12: the keeper extends the lease without grants.
    KEEPER_NEEDS_NO_GRANT,
    /// L12: the keeper renews the lease however long the agent is absent.
    KEEPER_UNBOUNDED,
    /// L13: the primary excuses no standby.
    NO_ABSENCE,
    /// L13: a standby that returns promises although the primary has excused it.
    ABSENCE_FORGOTTEN,
    /// F13: the agent does not announce its shutdown.
    SHUTDOWN_NOT_ANNOUNCED,
    /// R1: no server starts without the decision log.
    NO_OFFLINE_START,
    /// T1: a fenced primary resumes without waiting for the other servers.
    RESUMES_WITHOUT_CONSENT,
    /// T1: the other servers consent, but still take part in an election of the failover service.
    CONSENT_NOT_BINDING,
    /// C3: the failover service assumes that the primary of an attached cluster has a lease at once.
    ATTACH_ASSUMED,
    /// C4: the agent of a writable server enters its first term through the view, before the promote command.
    FIRST_TERM_WITHOUT_LEASE,
    /// P7: no defect reaches the failover service.
    FITNESS_IGNORED,
    /// P7: an agent responds to an inspection request with its last periodic result.
    STALE_FACTS,
    /// F7a: a node is promoted although its `pre_promote_command` failed.
    HOOK_IGNORED,
    /// P8: the service does not know the maintenance window.
    WINDOW_IGNORED,
    /// P3: the synchronous set does not change for the target of an operation's switchover.
    TARGET_STAYS_ASYNCHRONOUS,
    /// E1: a candidate copies WAL only from the last writer.
    NO_COPY_FROM_STANDBYS,
    /// E1, E2: the failover service ignores how far the standbys have replayed.
    REPLAY_IGNORED,
    /// E2, O1: a new owner uses only the position from a node's last agent process.
    EARLIER_PROCESS_IGNORED,
    /// E1: a candidate does not report how far it has copied, so the service does not know who shares its history.
    PROMISE_NOT_REPEATED,
    /// E1: the election after a failed promotion is backdated by a lease, so it does not wait for a silent candidate.
    SILENT_CANDIDATE_NOT_AWAITED,
    /// E2: an agent does not report that its data directory was replaced.
    REPLACEMENT_NOT_REPORTED,
    /// E2: the leader of a standby cluster connects to its source under its node name.
    OUTSIDER_USES_NODE_NAME,
    /// E2: the primary's agent does not report a replication client with the name of a member.
    FOREIGN_SENDER_IGNORED,
    /// E2: an election knows about such a client only from the primary's last report.
    FOREIGN_SENDER_NOT_STORED,
    /// E1, T2: an emergency promotion does not compare the WAL of the reachable servers.
    EMERGENCY_IGNORES_WAL,
    /// T3: the service does not wait for an offer when a heartbeat shows a later term.
    OFFER_NOT_AWAITED,
    /// E3: the response of a failed candidate does not count.
    FAILED_CANDIDATE_IGNORED,
    /// C3: a detached primary starts writable although another server has not confirmed its role.
    SILENCE_PERMITS_START,
    /// R3: slots are released only if the server is running at the moment of the detach.
    SLOTS_RELEASED_ONCE,
    /// F14: an obstacle that has changed is not reported again.
    OBSTACLE_REPORTED_ONCE,
    /// R2: a rewind or clone waits for a frozen source, even after another node has replaced it.
    COPY_OUTLASTS_SOURCE,
    /// F5c: strict mode waits for the desired number of standbys, whatever its minimum.
    MINIMUM_IGNORED,
    /// F5c: the synchronous set shrinks below the minimum.
    MINIMUM_NOT_KEPT,
    /// Not a rule, but a property that masks some missing rules. Freeze responses share a partition with
    /// heartbeats, so reading a response implies reading the earlier heartbeats. With this mutation, responses
    /// overtake heartbeats.
    ANSWERS_OVERTAKE,
    /// L1c: a claim does not count as a heartbeat. Counting it masks an incorrect renewal, because a primary that
    /// loses the Kafka route claims immediately.
    CLAIMS_UNSEEN
}
