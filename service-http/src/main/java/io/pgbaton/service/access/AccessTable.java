package io.pgbaton.service.access;

import static io.pgbaton.credentials.access.AccessRole.ADMIN;
import static io.pgbaton.credentials.access.AccessRole.OPERATOR;
import static io.pgbaton.credentials.access.AccessRole.VIEWER;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.credentials.access.AccessRole;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The role that each route of the three services requires. Routes that are not listed are denied.
public final class AccessTable {

    /// The clusters for which the caller needs the role.
    private enum Extent {
        /// The cluster in the path.
        NAMED,
        /// At least one cluster. The response is filtered by the caller's grants, or the body names the cluster.
        SOME,
        /// All clusters, because the response or action cannot be split by cluster.
        ALL,
        /// None: the route is public.
        NONE
    }

    /// `role` is the required role. `dryRunRole` is sufficient for a dry run, and is also checked before the body
    /// is parsed.
    private record Row(Pattern method, Pattern path, AccessRole role, AccessRole least, Extent extent) {

        Row from(AccessRole lowest) {
            return new Row(method, path, role, lowest, extent);
        }
    }

    private static final List<Row> ROWS = List.of(
            // unauthenticated callers get only the status
            row(Extent.NONE, VIEWER, "GET", "/q/health(/[a-z]+)?"),
            row(Extent.NONE, VIEWER, "GET", "/(assets|webjars)/[\\w./@+-]+"),
            row(Extent.NONE, VIEWER, "GET", "/login(/(oidc|certificate))?"),
            row(Extent.NONE, VIEWER, "GET|POST|DELETE", "/api/v1/session"),
            row(Extent.SOME, VIEWER, "POST", "/api/v1/session/link"),
            // these requests are authenticated by a join token or a signature
            row(Extent.NONE, VIEWER, "GET", "/api/v1/credentials/trust"),
            row(Extent.NONE, VIEWER, "POST", "/api/v1/credentials/(join|renew)"),
            row(Extent.NONE, VIEWER, "POST", "/api/v1/hooks/(pagerduty|slack)"),
            row(Extent.SOME, VIEWER, "GET|POST", "/api/v1/credentials/token"),
            row(Extent.ALL, ADMIN, "GET|POST|DELETE", "/api/v1/credentials(/[\\w./-]+)?"),
            row(Extent.ALL, VIEWER, "GET", "/metrics"),
            row(Extent.SOME, VIEWER, "GET", "/q/openapi"),
            // web UI pages and their live updates
            row(Extent.SOME, VIEWER, "GET", "/"),
            row(Extent.SOME, VIEWER, "GET", "/(events|findings|live/fleet|live/events)"),
            row(Extent.ALL, VIEWER, "GET", "/notifications"),
            row(Extent.NAMED, VIEWER, "GET", "(/live)?/clusters/{cluster}"),
            // monitor
            row(Extent.SOME, VIEWER, "GET", "/api/v1/(clusters|fleet|events|history|findings|stream)"),
            row(Extent.NAMED, VIEWER, "GET", "/api/v1/clusters/{cluster}(/(readiness|series))?"),
            row(Extent.SOME, ADMIN, "POST", "/api/v1/history/cleanup").from(OPERATOR),
            row(Extent.ALL, ADMIN, "GET", "/api/v1/audit"),
            // failover service
            row(Extent.NAMED, VIEWER, "GET", "/api/v1/clusters/{cluster}/(view|explanations|what-if)"),
            row(Extent.NAMED, OPERATOR, "POST", "/api/v1/clusters/{cluster}/requests"),
            row(Extent.SOME, VIEWER, "GET", "/api/v1/requests/[^/;%]+"),
            row(Extent.SOME, VIEWER, "GET", "/api/v1/ownership"),
            // notifier
            row(Extent.ALL, VIEWER, "GET", "/api/v1/(deliveries|incidents|silences|targets|subscriptions/schema)"),
            row(Extent.ALL, OPERATOR, "GET", "/api/v1/(targets/preview|subscriptions)"),
            // a dry run changes nothing
            row(Extent.ALL, ADMIN, "PUT", "/api/v1/subscriptions").from(OPERATOR),
            row(Extent.ALL, ADMIN, "PUT|DELETE", "/api/v1/subscriptions/[\\w.-]{1,100}")
                    .from(OPERATOR),
            row(Extent.ALL, OPERATOR, "POST", "/api/v1/(deliveries/replay|silences|targets/test|subscriptions/check)"),
            row(Extent.ALL, OPERATOR, "POST", "/api/v1/incidents/[^/;%]+/resolve"),
            row(Extent.ALL, OPERATOR, "POST", "/api/v1/(incidents/[^/;%]+/acknowledge|silences/[^/;%]+/end)"));

    private AccessTable() {}

    private static Row row(Extent extent, AccessRole role, String method, String path) {
        return new Row(
                Pattern.compile(method),
                Pattern.compile(path.replace("{cluster}", "(?<cluster>[a-z0-9][a-z0-9_-]{0,62})")),
                role,
                role,
                extent);
    }

    private static Optional<Row> find(String method, String path) {
        return ROWS.stream()
                .filter(row -> !path.contains("..")
                        && row.method().matcher(method).matches()
                        && row.path().matcher(path).matches())
                .findFirst();
    }

    public static boolean knows(String method, String path) {
        return find(method, path).isPresent();
    }

    /// Returns the cluster that the path names, if any.
    public static Optional<ClusterId> clusterIn(String path) {
        return ROWS.stream()
                .filter(row -> row.extent() == Extent.NAMED)
                .map(row -> row.path().matcher(path))
                .filter(Matcher::matches)
                .findFirst()
                .map(found -> new ClusterId(found.group("cluster")));
    }

    /// `caller` is empty for an unauthenticated request.
    public static AccessVerdict decide(Optional<Caller> caller, AccessRequest request) {
        Optional<Row> row = find(request.method(), request.path());
        if (row.isPresent() && row.get().extent() == Extent.NONE) {
            return new AccessVerdict.Allowed();
        }
        if (caller.isEmpty()) {
            return new AccessVerdict.LoginNeeded();
        }
        return row.map(found -> decide(caller.get(), request, found))
                .orElseGet(() -> new AccessVerdict.Hidden("No resource at " + request.path()));
    }

    private static AccessVerdict decide(Caller caller, AccessRequest request, Row row) {
        AccessRole role = roleFor(request.body(), row);
        Optional<ClusterId> named = clusterIn(request.path())
                .or(() -> Optional.ofNullable(request.body()).map(AccessRequest.Body::cluster));
        if (named.isPresent() && caller.sees(named.get()) && changesRights(request.body())) {
            return verdict(caller.may(role, ClusterId.FLEET), caller, role, "all clusters");
        }
        if (named.isPresent()) {
            return decide(caller, role, named.get());
        }
        return row.extent() == Extent.SOME
                ? verdict(caller.maySomewhere(role), caller, role, "a cluster")
                : verdict(caller.may(role, ClusterId.FLEET), caller, role, "all clusters");
    }

    private static AccessVerdict decide(Caller caller, AccessRole role, ClusterId cluster) {
        return caller.sees(cluster)
                ? verdict(caller.may(role, cluster), caller, role, cluster.name())
                : new AccessVerdict.Hidden("Cluster \"" + cluster + "\" does not exist or is not visible to " + caller.name());
    }

    /// Grants can select clusters by label, so setting a label is as privileged as creating a token.
    private static boolean changesRights(AccessRequest.@Nullable Body body) {
        return body != null && !body.dryRun() && body.wish() instanceof Request.LabelCluster;
    }

    private static AccessVerdict verdict(boolean allowed, Caller caller, AccessRole role, String what) {
        if (allowed) {
            return new AccessVerdict.Allowed();
        }
        String rights = caller.rights().isEmpty() ? " has no role" : " is " + caller.rights();
        return new AccessVerdict.Refused(
                caller.name() + rights + ": this request requires the " + role.word() + " role for " + what);
    }

    private static AccessRole roleFor(AccessRequest.@Nullable Body body, Row row) {
        if (body == null || body.dryRun()) {
            return row.least();
        }
        return body.wish() == null ? row.role() : roleFor(body.wish());
    }

    /// Operators may request actions that are reversible and lose no data.
    private static AccessRole roleFor(Request.Wish wish) {
        return switch (wish) {
            case Request.Switchover switchover -> switchover.byForce() ? ADMIN : OPERATOR;
            case Request.ServeNode(var _, ServiceAction action) ->
                switch (action) {
                    case RELOAD, CHECKPOINT -> OPERATOR;
                    case START, STOP, RESTART -> ADMIN;
                };
            case Request.CancelSwitchover _,
                    Request.Pause _,
                    Request.Resume _,
                    Request.Acknowledge _,
                    Request.FollowUpstream _,
                    Request.CloneStandby _,
                    Request.RejoinNode _,
                    Request.RepeatView _ -> OPERATOR;
            case Request.RegisterPrimary _,
                    Request.RegisterNode _,
                    Request.UnregisterNode _,
                    Request.PromoteStandby _,
                    Request.LabelCluster _,
                    Request.AcceptLoss _ -> ADMIN;
        };
    }
}
