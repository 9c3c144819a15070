package io.pgbaton.service.access;

import static io.pgbaton.credentials.AccessRole.ADMIN;
import static io.pgbaton.credentials.AccessRole.OPERATOR;
import static io.pgbaton.credentials.AccessRole.VIEWER;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.credentials.AccessRole;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The role that each route of the three services requires. Routes that are not listed are denied.
public final class AccessTable {

    /// The clusters for which the caller needs the role.
    private enum Scope {
        /// The cluster in the path.
        NAMED,
        /// At least one cluster. The response is filtered by the caller's grants, or the body names the
        /// cluster.
        SOME,
        /// All clusters, because the response or action cannot be split by cluster.
        ALL,
        /// None: the route is public.
        NONE
    }

    /// `role` is the required role. `dryRunRole` is sufficient for a dry run, and is also checked before the body
    /// is parsed.
    private record Rule(Pattern method, Pattern path, AccessRole role, AccessRole dryRunRole, Scope scope) {

        Rule withDryRunRole(AccessRole lowest) {
            return new Rule(method, path, role, lowest, scope);
        }
    }

    private static final List<Rule> DIRECT_RULES = List.of(
            // unauthenticated callers get only the status
            rule(Scope.NONE, VIEWER, "GET", "/q/health(/[a-z]+)?"),
            rule(Scope.NONE, VIEWER, "GET", "/(assets|webjars)/[\\w./@+-]+"),
            rule(Scope.NONE, VIEWER, "GET", "/login(/(oidc|certificate))?"),
            rule(Scope.NONE, VIEWER, "GET|POST|DELETE", "/api/v1/session"),
            rule(Scope.SOME, VIEWER, "POST", "/api/v1/session/link"),
            // these requests are authenticated by a join token or a signature
            rule(Scope.NONE, VIEWER, "GET", "/api/v1/credentials/trust"),
            rule(Scope.NONE, VIEWER, "POST", "/api/v1/credentials/(admit|control|copy|join|renew)"),
            rule(Scope.NONE, VIEWER, "POST", "/api/v1/hooks/(pagerduty|slack)"),
            rule(Scope.SOME, VIEWER, "GET|POST", "/api/v1/credentials/token"),
            rule(Scope.ALL, ADMIN, "GET|POST|DELETE", "/api/v1/credentials(/[\\w./-]+)?"),
            rule(Scope.ALL, VIEWER, "GET", "/metrics"),
            rule(Scope.SOME, VIEWER, "GET", "/q/openapi"),
            // web UI pages and their live updates
            rule(Scope.SOME, VIEWER, "GET", "/"),
            rule(Scope.SOME, VIEWER, "GET", "/(events|findings|operations|live/fleet|live/events)"),
            rule(Scope.ALL, VIEWER, "GET", "/notifications"),
            rule(Scope.SOME, VIEWER, "GET", "/docs/[\\w-]+/[\\w.-]+"),
            rule(Scope.NAMED, VIEWER, "GET", "(/live)?/clusters/{cluster}"),
            // monitor
            rule(Scope.SOME, VIEWER, "GET", "/api/v1/(clusters|fleet|events|history|findings|stream|discovery)"),
            rule(Scope.NAMED, VIEWER, "GET", "/api/v1/clusters/{cluster}(/(readiness|series))?"),
            rule(Scope.SOME, ADMIN, "POST", "/api/v1/history/cleanup").withDryRunRole(OPERATOR),
            rule(Scope.ALL, ADMIN, "GET", "/api/v1/audit"));

    private static final List<Rule> RULES = Stream.concat(
                    DIRECT_RULES.stream(), ProxiedRoute.all().stream().map(AccessTable::rule))
            .toList();

    private AccessTable() {}

    private static Rule rule(Scope scope, AccessRole role, String method, String path) {
        return new Rule(
                Pattern.compile(method),
                Pattern.compile(path.replace("{cluster}", "(?<cluster>[a-z0-9][a-z0-9_-]{0,62})")),
                role,
                role,
                scope);
    }

    /// The notifier's data cannot be split by cluster. A dry run changes nothing, so an operator may request it.
    private static Rule rule(ProxiedRoute route) {
        Scope scope = switch (route.service()) {
            case FAILOVER -> route.path().contains("{cluster}") ? Scope.NAMED : Scope.SOME;
            case NOTIFIER -> Scope.ALL;
        };
        String path = route.path()
                .replace("operations/{id}", "operations/[\\w-]{1,40}")
                .replace("{id}", "[^/;%]+")
                .replace("{name}", "[\\w.-]{1,100}");
        return rule(scope, route.role(), route.method(), path)
                .withDryRunRole(route.role() == ADMIN ? OPERATOR : route.role());
    }

    private static Optional<Rule> find(String method, String path) {
        return RULES.stream()
                .filter(rule -> !path.contains("..")
                        && rule.method().matcher(method).matches()
                        && rule.path().matcher(path).matches())
                .findFirst();
    }

    public static boolean knows(String method, String path) {
        return find(method, path).isPresent();
    }

    /// Returns the cluster that the path names, if any.
    public static Optional<ClusterId> clusterIn(String path) {
        return RULES.stream()
                .filter(rule -> rule.scope() == Scope.NAMED)
                .map(rule -> rule.path().matcher(path))
                .filter(Matcher::matches)
                .findFirst()
                .map(found -> new ClusterId(found.group("cluster")));
    }

    /// `caller` is empty for an unauthenticated request.
    public static AccessVerdict decide(Optional<Caller> caller, AccessRequest request) {
        Optional<Rule> rule = find(request.method(), request.path());
        if (rule.isPresent() && rule.get().scope() == Scope.NONE) {
            return new AccessVerdict.Allowed();
        }
        if (caller.isEmpty()) {
            return new AccessVerdict.LoginNeeded();
        }
        return rule.map(found -> decide(caller.get(), request, found))
                .orElseGet(() -> new AccessVerdict.Hidden("No resource at " + request.path()));
    }

    private static AccessVerdict decide(Caller caller, AccessRequest request, Rule rule) {
        AccessRole role = roleFor(request.body(), rule);
        Optional<ClusterId> named = clusterIn(request.path())
                .or(() -> Optional.ofNullable(request.body()).map(AccessRequest.Body::cluster));
        if (named.isPresent() && caller.sees(named.get()) && changesRights(request.body())) {
            return verdict(caller.may(role, ClusterId.FLEET), caller, role, "all clusters");
        }
        if (named.isPresent()) {
            return decide(caller, role, named.get());
        }
        return rule.scope() == Scope.SOME
                ? verdict(caller.hasRoleOnAnyCluster(role), caller, role, "a cluster")
                : verdict(caller.may(role, ClusterId.FLEET), caller, role, "all clusters");
    }

    private static AccessVerdict decide(Caller caller, AccessRole role, ClusterId cluster) {
        return caller.sees(cluster)
                ? verdict(caller.may(role, cluster), caller, role, cluster.name())
                : new AccessVerdict.Hidden(
                        "Cluster \"" + cluster + "\" does not exist or is not visible to " + caller.name());
    }

    /// Grants can select clusters by label, so setting a label is as privileged as creating a token.
    private static boolean changesRights(AccessRequest.@Nullable Body body) {
        return body != null && !body.dryRun() && body.wish() instanceof Request.LabelCluster;
    }

    private static AccessVerdict verdict(boolean allowed, Caller caller, AccessRole role, String scopeName) {
        if (allowed) {
            return new AccessVerdict.Allowed();
        }
        String rights = caller.rights().isEmpty() ? " has no role" : " is " + caller.rights();
        return new AccessVerdict.Refused(
                caller.name() + rights + ": this request requires the " + role.word() + " role for " + scopeName);
    }

    private static AccessRole roleFor(AccessRequest.@Nullable Body body, Rule rule) {
        if (body == null || body.dryRun()) {
            return rule.dryRunRole();
        }
        return body.wish() == null ? rule.role() : roleFor(body.wish());
    }

    /// Operators may request actions that are reversible and lose no data.
    public static AccessRole roleFor(Request.Wish wish) {
        return switch (wish) {
            case Request.Switchover switchover -> switchover.byForce() ? ADMIN : OPERATOR;
            case Request.ServeNode(var _, ServiceAction action) ->
                switch (action) {
                    case RELOAD, CHECKPOINT -> OPERATOR;
                    case START, STOP, RESTART -> ADMIN;
                };
            case Request.CloneStandby clone -> CloneOptions.replacesData(clone.options()) ? ADMIN : OPERATOR;
            // these two tags decide whether commits are replicated synchronously
            case Request.TagNode tag ->
                Stream.of(NodeTags.NOSYNC, NodeTags.SYNC_PRIORITY)
                                .anyMatch(name -> tag.tags().containsKey(name)
                                        || tag.removed().contains(name))
                        ? ADMIN
                        : OPERATOR;
            case Request.StartOperation start -> roleFor(start.operation().action());
            case Request.ControlOperation control ->
                switch (control.signal()) {
                    case PAUSE, CANCEL -> OPERATOR;
                    case RESUME, SKIP -> roleFor(control.operation().action());
                };
            case Request.CancelSwitchover _,
                    Request.Pause _,
                    Request.Resume _,
                    Request.Acknowledge _,
                    Request.FollowUpstream _,
                    Request.RejoinNode _,
                    Request.RepeatView _ -> OPERATOR;
            case Request.RegisterPrimary _,
                    Request.ReregisterPrimary _,
                    Request.RemoveCluster _,
                    Request.DetachCluster _,
                    Request.AttachCluster _,
                    Request.RegisterNode _,
                    Request.UnregisterNode _,
                    Request.PromoteStandby _,
                    Request.LabelCluster _,
                    Request.AdoptPrimary _,
                    Request.AcceptLoss _ -> ADMIN;
        };
    }

    private static AccessRole roleFor(OperationAction action) {
        return action instanceof OperationAction.Evacuate
                        || action instanceof OperationAction.Restore
                        || action instanceof OperationAction.Drill
                        || action instanceof OperationAction.SwitchSite
                ? OPERATOR
                : ADMIN;
    }
}
