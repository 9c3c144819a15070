package io.pgbaton.monitor.api;

import io.pgbaton.contracts.operation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Describes the operations that have no JAX-RS resource: the session endpoints and the routes that are proxied to
/// other services.
final class RoutedOperations {

    private static final String TABLE = """
            GET    /api/v1/session                            getSession          Login     Get the current user and their permissions
            POST   /api/v1/session                            beginSession        Login     Start a web UI session with a token: {"token":"…"}
            DELETE /api/v1/session                            endSession          Login     Log out of the web UI session
            GET    /api/v1/clusters/{cluster}/view            getView             Failover  Get the current view: term, primary, members and policy
            GET    /api/v1/clusters/{cluster}/explanations    listExplanations    Failover  List decision explanations, newest first
            GET    /api/v1/clusters/{cluster}/what-if?node    whatIf              Failover  Simulate the failure of a node
            POST   /api/v1/clusters/{cluster}/requests        askFor              Failover  Submit a request such as a switchover or pause; dryRun only validates it
            GET    /api/v1/requests/{id}                      getRequest          Failover  Get the progress of a request
            GET    /api/v1/operations                         listOperations      Failover  List operations, the active ones first
            POST   /api/v1/operations                         startOperation      Failover  Start an operation on the selected clusters; dryRun only returns its plan
            GET    /api/v1/operations/{id}                    getOperation        Failover  Get the progress of an operation
            POST   /api/v1/operations/{id}/signals            signalOperation     Failover  Pause, resume, skip or cancel: {"signal":"pause"}
            GET    /api/v1/parameters?name&labels&location&host listParameters    Failover  List the managed PostgreSQL parameters and their history
            GET    /api/v1/hba?name&labels&location&host        listClientAccess  Failover  List the managed pg_hba.conf and pg_ident.conf rules and their history
            GET    /api/v1/policies?name&labels&location&host   listPolicies      Failover  List the failover policies
            GET    /api/v1/ownership                          getOwnership        Failover  Get the assignment of clusters to failover service instances
            GET    /api/v1/deliveries?limit&before&since&event&cluster&state&target listDeliveries Notifier List notification deliveries, newest first
            POST   /api/v1/deliveries/replay                  replayDeliveries    Notifier  Resend notifications
            GET    /api/v1/incidents?limit&before&since&cluster&all listIncidents Notifier List incidents and their acknowledgements
            POST   /api/v1/incidents/{id}/acknowledge         acknowledgeIncident Notifier  Acknowledge an incident: {"by":"…"}
            POST   /api/v1/incidents/{id}/resolve             resolveIncident     Notifier  Resolve an incident manually: {"by":"…"}
            GET    /api/v1/silences                           listSilences        Notifier  List silences
            POST   /api/v1/silences                           beginSilence        Notifier  Create a silence: {"clusters":"orders*","until":"…","by":"…","reason":"…"}
            POST   /api/v1/silences/{id}/end                  endSilence          Notifier  Expire a silence early
            GET    /api/v1/targets                            listTargets         Notifier  List receivers
            POST   /api/v1/targets/test                       testTarget          Notifier  Send a test notification to a receiver: {"target":"…","by":"…"}
            GET    /api/v1/subscriptions/schema               getSchema           Notifier  Get the JSON Schema of subscriptions
            POST   /api/v1/subscriptions/check                checkSubscriptions  Notifier  Validate a file ({"yaml":"…"}) and optionally preview an event's notifications
            GET    /api/v1/subscriptions                      listSubscriptions   Notifier  List subscriptions from the file and the API; use the ETag with If-Match
            PUT    /api/v1/subscriptions?dryRun&event         replaceSubscriptions Notifier Replace all subscriptions that were created through the API
            PUT    /api/v1/subscriptions/{name}?dryRun&event  writeSubscription   Notifier  Create or update a subscription: {"match":{…},"to":{…}}, as in the file
            DELETE /api/v1/subscriptions/{name}?dryRun        removeSubscription  Notifier  Delete a subscription that was created through the API
            """;

    private static final Pattern LINE =
            Pattern.compile("(\\w+)\\s+([^\\s?]+)(?:\\?(\\S+))?\\s+(\\w+)\\s+(\\w+)\\s+(.+)");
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
        List<Operation> all = new ArrayList<>();
        TABLE.lines().map(LINE::matcher).filter(Matcher::matches).forEach(line -> {
            String queries = line.group(3);
            all.add(new Operation(
                    line.group(1),
                    line.group(2),
                    queries == null
                            ? List.of()
                            : Stream.of(queries.split("&", -1)).toList(),
                    new Metadata(line.group(4), line.group(5), line.group(6))));
        });
        return all;
    }
}
