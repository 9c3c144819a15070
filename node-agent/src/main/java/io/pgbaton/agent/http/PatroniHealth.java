package io.pgbaton.agent.http;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Evaluates Patroni-compatible health checks against the last heartbeat.
final class PatroniHealth {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})\\s*([kMGT]?B)?");

    private PatroniHealth() {}

    /// Returns the result of a health check, or empty if the path is not one.
    static Optional<Boolean> check(AgentNodeStatus status, WebRequest request) {
        RoutingState routing = status.routing();
        boolean primary = isPrimary(status);
        boolean standby = isReplica(status, "");
        boolean standbyLeader = standby && routing.standbyLeader();
        // A standby site has the same nodes in its load balancer as the primary, so only a standby cluster has its own
        // leader.
        boolean leader = primary
                || (standbyLeader
                        && (status.view() == null || status.view().primary().isEmpty()));
        boolean replica = !leader
                && !routing.drained()
                && isReplica(status, request.parameter("lag").orElse(""))
                && request.parameter("replication_state")
                        .filter(wanted -> !wanted.isEmpty())
                        .map(PatroniResponses.replicationState(
                                status.heartbeat().server())::equals)
                        .orElse(true);
        boolean tagged = hasTags(routing, request);
        return Optional.ofNullable(
                switch (request.path().replaceFirst("(?<=.)/$", "")) {
                    case "/", "/primary", "/master", "/read-write" -> primary;
                    case "/leader" -> leader;
                    case "/standby-leader", "/standby_leader" -> standbyLeader;
                    case "/replica" -> tagged && replica;
                    case "/read-only" -> tagged && (leader || replica);
                    case "/sync", "/synchronous", "/quorum" -> tagged && replica && routing.synchronous();
                    case "/async", "/asynchronous" -> tagged && replica && !routing.synchronous();
                    case "/read-only-sync", "/read-only-synchronous", "/read-only-quorum" ->
                        tagged && (leader || (replica && routing.synchronous()));
                    case "/health" -> tagged && isRunning(status);
                    case "/readiness" ->
                        primary || isReplica(status, request.parameter("lag").orElse(""));
                    case PublicRoutes.LIVENESS -> true;
                    default -> null;
                });
    }

    private static boolean hasTags(RoutingState routing, WebRequest request) {
        return Stream.of(request.query().split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair[0].startsWith("tag_") && pair.length == 2 && !pair[1].isEmpty())
                .allMatch(pair -> request.parameter(pair[0])
                        .equals(Optional.ofNullable(routing.tags().get(pair[0].substring("tag_".length())))));
    }

    static boolean isPrimary(AgentNodeStatus status) {
        Heartbeat heartbeat = status.heartbeat();
        boolean writable = heartbeat.servesAs(Role.PRIMARY);
        if (Optional.ofNullable(status.described().agent())
                .filter(AgentReport::detached)
                .isPresent()) {
            return writable;
        }
        boolean chosen = status.view() == null
                || status.view().primary().isEmpty()
                || status.view().isPrimary(heartbeat.node());
        boolean fenced = heartbeat.standing().term().isAbove(Term.NONE)
                && heartbeat.releases(heartbeat.standing().term());
        // No node holds a lease until the registration of the first primary is complete.
        boolean unregistered = status.view() == null
                || status.view().primary().isEmpty()
                || (status.view().phase() instanceof Phase.Promoting promoting
                        && promoting.cause() == Reason.PRIMARY_REGISTERED);
        // The lease takes precedence, because a restarted agent sees past views while it reads the decision log.
        return writable && !fenced && (status.lease().held() || (unregistered && chosen));
    }

    static boolean isReplica(AgentNodeStatus status, String maximumLag) {
        Heartbeat heartbeat = status.heartbeat();
        if (!heartbeat.servesAs(Role.STANDBY)) {
            return false;
        }
        if (maximumLag.isEmpty()) {
            return true;
        }
        Heartbeat.Replication replication = heartbeat.server().replication();
        Long lag = replication == null ? null : replication.lagBytes();
        return lag != null && lag <= bytes(maximumLag);
    }

    static boolean isRunning(AgentNodeStatus status) {
        return status.heartbeat().server().state() == ServerState.RUNNING;
    }

    /// Parses a size such as `1048576`, `16MB` or `100kB`. An invalid size yields zero, which allows no lag.
    static long bytes(String size) {
        Matcher matcher = SIZE.matcher(size.strip());
        if (!matcher.matches()) {
            return 0;
        }
        String unit = matcher.group(2) == null ? "B" : matcher.group(2).toUpperCase(Locale.ROOT);
        return Long.parseLong(matcher.group(1))
                * switch (unit.charAt(0)) {
                    case 'K' -> 1L << 10;
                    case 'M' -> 1L << 20;
                    case 'G' -> 1L << 30;
                    case 'T' -> 1L << 40;
                    default -> 1L;
                };
    }
}
