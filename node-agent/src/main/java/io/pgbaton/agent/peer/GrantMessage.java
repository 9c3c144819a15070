package io.pgbaton.agent.peer;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.Absence.Query;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.report.PrimaryPosition;
import org.jspecify.annotations.Nullable;

/// The JSON messages of the lease's peer route (rule L2), signed with the cluster secret.
public final class GrantMessage {

    public static final String PATH = "/api/v1/lease/grant";
    public static final String SIGNATURE = "X-Pgbaton-Signature";

    private GrantMessage() {}

    /// A grant request. Its signature covers the path and the body.
    ///
    /// @param nonce unique per request and covered by the response's signature, so that responses cannot be
    ///   replayed
    /// @param boot identifies the requesting agent process ([Boot#written]); omitted by older agents
    /// @param number increases with each request, so that a follower can detect replays ([GrantReplayFilter]);
    /// omitted
    ///   by older agents
    /// @param position the end of the primary's WAL (rule F5b)
    /// @param leaseMillis how long the grant must last (rule L11); omitted by older agents
    public record Request(
            ClusterId cluster,
            Term term,
            long view,
            NodeId from,
            @Nullable String nonce,
            @Nullable String boot,
            long number,
            @Nullable PrimaryPosition position,
            @Nullable Long leaseMillis,
            @Nullable Query absence) {

        @JsonCreator
        public Request {
            if (leaseMillis != null
                    && (leaseMillis < LeaseRules.MIN_LENGTH.toMillis()
                            || leaseMillis > PolicySetting.MAX_TIMEOUT.toMillis())) {
                throw new IllegalArgumentException("leaseMillis is out of range");
            }
        }
    }

    /// A grant response. Its signature covers the path, the request body and the response body.
    ///
    /// @param promised the follower's highest promised term
    /// @param vote whether the grant also counts toward a majority (rule L8); omitted by older agents
    /// @param leaseMillis the requested length; omitted by older agents, which grant the configured lease
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Response(
            boolean granted,
            Term promised,
            @Nullable String why,
            @Nullable Boolean vote,
            @Nullable Long leaseMillis,
            Absence.@Nullable Notice absence) {}
}
