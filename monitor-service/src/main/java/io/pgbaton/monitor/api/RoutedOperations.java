package io.pgbaton.monitor.api;

import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.service.access.ProxiedRoute;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Describes the operations that have no JAX-RS resource: the session endpoints and the routes that are proxied to
/// other services.
final class RoutedOperations {

    private static final List<Operation> SESSION = List.of(
            session("GET", "getSession", "Get the current user and their permissions"),
            session("POST", "beginSession", "Start a web UI session with a token: {\"token\":\"…\"}"),
            session("DELETE", "endSession", "Log out of the web UI session"));

    private static final Pattern IN_PATH = Pattern.compile("\\{(\\w+)}");

    private RoutedOperations() {}

    /// One operation. `queries` holds the names of its query parameters.
    record Operation(String method, String path, List<String> queries, Metadata meaning) {

        List<String> placeholders() {
            return IN_PATH.matcher(path).results().map(found -> found.group(1)).toList();
        }
    }

    record Metadata(String id, String tag, String summary) {}

    static List<Operation> all() {
        return Stream.concat(SESSION.stream(), ProxiedRoute.all().stream().map(RoutedOperations::proxied))
                .toList();
    }

    private static Operation session(String method, String id, String summary) {
        return new Operation(method, "/api/v1/session", List.of(), new Metadata(id, "Login", summary));
    }

    private static Operation proxied(ProxiedRoute route) {
        String tag = switch (route.service()) {
            case FAILOVER -> "Failover";
            case NOTIFIER -> "Notifier";
        };
        return new Operation(
                route.method(), route.path(), route.queries(), new Metadata(route.id(), tag, route.summary()));
    }
}
