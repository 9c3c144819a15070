package io.pgbaton.agent.http;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Evaluates Patroni-compatible health checks against the last heartbeat.
final class PatroniHealth {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})\\s*([kMGT]?B)?");

    private PatroniHealth() {}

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
        // No node holds a lease until a primary is registered.
        boolean unregistered = status.view() == null || status.view().primary().isEmpty();
        return writable && chosen && !fenced && (unregistered || status.lease().held());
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
