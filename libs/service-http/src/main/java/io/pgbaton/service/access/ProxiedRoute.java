package io.pgbaton.service.access;

import io.pgbaton.credentials.AccessRole;
import java.util.List;

/// A route of the failover service or the notifier, which the monitor also serves as a proxy. The access rules, the
/// proxy and the OpenAPI document are derived from this list.
///
/// @param path the path, with placeholders in braces
/// @param queries the names of the query parameters
public record ProxiedRoute(
        Service service, AccessRole role, String id, String method, String path, List<String> queries, String summary) {

    public enum Service {
        FAILOVER,
        NOTIFIER
    }

    private static final String TABLE = """
            FAILOVER VIEWER   getView              GET    /api/v1/clusters/{cluster}/view  Get the current view: term, primary, members and policy
            FAILOVER VIEWER   listExplanations     GET    /api/v1/clusters/{cluster}/explanations  List decision explanations, newest first
            FAILOVER VIEWER   whatIf               GET    /api/v1/clusters/{cluster}/what-if?node  Simulate the failure of a node
            FAILOVER OPERATOR askFor               POST   /api/v1/clusters/{cluster}/requests  Submit a request such as a switchover or pause; dryRun only validates it
            FAILOVER VIEWER   getRequest           GET    /api/v1/requests/{id}  Get the progress of a request
            FAILOVER VIEWER   listOperations       GET    /api/v1/operations  List operations, the active ones first
            FAILOVER OPERATOR startOperation       POST   /api/v1/operations  Start an operation on the selected clusters; dryRun only returns its plan
            FAILOVER VIEWER   getOperation         GET    /api/v1/operations/{id}  Get the progress of an operation
            FAILOVER OPERATOR signalOperation      POST   /api/v1/operations/{id}/signals  Pause, resume, skip or cancel: {"signal":"pause"}
            FAILOVER VIEWER   listParameters       GET    /api/v1/parameters?name&labels&location&host  List the managed PostgreSQL parameters and their history
            FAILOVER VIEWER   listClientAccess     GET    /api/v1/hba?name&labels&location&host  List the managed pg_hba.conf and pg_ident.conf rules and their history
            FAILOVER VIEWER   listPolicies         GET    /api/v1/policies?name&labels&location&host  List the failover policies
            FAILOVER VIEWER   getOwnership         GET    /api/v1/ownership  Get the assignment of clusters to failover service instances
            NOTIFIER VIEWER   listDeliveries       GET    /api/v1/deliveries?limit&before&since&event&cluster&state&target  List notification deliveries, newest first
            NOTIFIER OPERATOR replayDeliveries     POST   /api/v1/deliveries/replay  Resend notifications
            NOTIFIER VIEWER   listIncidents        GET    /api/v1/incidents?limit&before&since&cluster&all  List incidents and their acknowledgements
            NOTIFIER OPERATOR acknowledgeIncident  POST   /api/v1/incidents/{id}/acknowledge  Acknowledge an incident: {"by":"…"}
            NOTIFIER OPERATOR resolveIncident      POST   /api/v1/incidents/{id}/resolve  Resolve an incident manually: {"by":"…"}
            NOTIFIER VIEWER   listSilences         GET    /api/v1/silences  List silences
            NOTIFIER OPERATOR beginSilence         POST   /api/v1/silences  Create a silence: {"clusters":"orders*","until":"…","by":"…","reason":"…"}
            NOTIFIER OPERATOR endSilence           POST   /api/v1/silences/{id}/end  Expire a silence early
            NOTIFIER VIEWER   listTargets          GET    /api/v1/targets  List receivers
            NOTIFIER OPERATOR previewTarget        GET    /api/v1/targets/preview?target&event  Show the message that a receiver would get for an event
            NOTIFIER OPERATOR testTarget           POST   /api/v1/targets/test  Send a test notification to a receiver: {"target":"…","by":"…"}
            NOTIFIER VIEWER   getSchema            GET    /api/v1/subscriptions/schema  Get the JSON Schema of subscriptions
            NOTIFIER OPERATOR checkSubscriptions   POST   /api/v1/subscriptions/check  Validate a file ({"yaml":"…"}) and optionally preview an event's notifications
            NOTIFIER OPERATOR listSubscriptions    GET    /api/v1/subscriptions  List subscriptions from the file and the API; use the ETag with If-Match
            NOTIFIER ADMIN    replaceSubscriptions PUT    /api/v1/subscriptions?dryRun&event  Replace all subscriptions that were created through the API
            NOTIFIER ADMIN    writeSubscription    PUT    /api/v1/subscriptions/{name}?dryRun&event  Create or update a subscription: {"match":{…},"to":{…}}, as in the file
            NOTIFIER ADMIN    removeSubscription   DELETE /api/v1/subscriptions/{name}?dryRun  Delete a subscription that was created through the API
            """;

    public static List<ProxiedRoute> all() {
        return TABLE.lines().map(ProxiedRoute::parse).toList();
    }

    private static ProxiedRoute parse(String line) {
        String[] columns = line.split(" +", 6);
        List<String> target = List.of(columns[4].split("[?&]", -1));
        return new ProxiedRoute(
                Service.valueOf(columns[0]),
                AccessRole.valueOf(columns[1]),
                columns[2],
                columns[3],
                target.getFirst(),
                target.subList(1, target.size()),
                columns[5]);
    }
}
