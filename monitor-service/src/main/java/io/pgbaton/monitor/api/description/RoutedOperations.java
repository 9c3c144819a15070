package io.pgbaton.monitor.api.description;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Operations that no resource of this service has: those of the login, and those it passes on to the other
/// services.
final class RoutedOperations {

    private static final String TABLE = """
            GET    /api/v1/session                            getSession          Login     Who is logged in, and what he may do
            POST   /api/v1/session                            beginSession        Login     Log a page in by a token: {"token":"…"}
            DELETE /api/v1/session                            endSession          Login     Log the page out
            GET    /api/v1/clusters/{cluster}/view            getView             Failover  The view in force: term, primary, members, policy
            GET    /api/v1/clusters/{cluster}/explanations    listExplanations    Failover  Why decisions fell as they did, newest first
            GET    /api/v1/clusters/{cluster}/what-if?node    whatIf              Failover  What would happen if this node were lost
            POST   /api/v1/clusters/{cluster}/requests        askFor              Failover  Ask for a switchover, a pause, …; with dryRun only whether it could be
            GET    /api/v1/requests/{id}                      getRequest          Failover  How far a request has come
            GET    /api/v1/ownership                          getOwnership        Failover  Which instance decides for which clusters
            GET    /api/v1/deliveries?limit&before&since&event&cluster&state&target listDeliveries Notifier Who was told what, newest first
            POST   /api/v1/deliveries/replay                  replayDeliveries    Notifier  Tell it again
            GET    /api/v1/incidents?limit&before&since&cluster&all listIncidents Notifier What is wrong in the fleet, and who takes it on
            POST   /api/v1/incidents/{id}/acknowledge         acknowledgeIncident Notifier  Take an incident on: {"by":"…"}
            POST   /api/v1/incidents/{id}/resolve             resolveIncident     Notifier  Declare over what no event will end: {"by":"…"}
            GET    /api/v1/silences                           listSilences        Notifier  Times in which people are not told of something
            POST   /api/v1/silences                           beginSilence        Notifier  Begin one: {"clusters":"orders*","until":"…","by":"…","reason":"…"}
            POST   /api/v1/silences/{id}/end                  endSilence          Notifier  End one before its time
            GET    /api/v1/targets                            listTargets         Notifier  Who can be told
            POST   /api/v1/targets/test                       testTarget          Notifier  Tell one that this is a test: {"target":"…","by":"…"}
            GET    /api/v1/subscriptions/schema               getSchema           Notifier  The JSON Schema of subscriptions
            POST   /api/v1/subscriptions/check                checkSubscriptions  Notifier  Whether a file is right: {"yaml":"…"}; with an event, what would be told
            GET    /api/v1/subscriptions                      listSubscriptions   Notifier  Who hears of what, by the notifier's file or made here; the ETag is for If-Match
            PUT    /api/v1/subscriptions?dryRun&event         replaceSubscriptions Notifier Put these in the place of all that were made here
            PUT    /api/v1/subscriptions/{name}?dryRun&event  writeSubscription   Notifier  Make or change one: {"match":{…},"to":{…}}, as in the file
            DELETE /api/v1/subscriptions/{name}?dryRun        removeSubscription  Notifier  Remove one that was made here
            """;

    private static final Pattern LINE =
            Pattern.compile("(\\w+)\\s+([^\\s?]+)(?:\\?(\\S+))?\\s+(\\w+)\\s+(\\w+)\\s+(.+)");
    private static final Pattern IN_PATH = Pattern.compile("\\{(\\w+)}");

    private RoutedOperations() {}

    /// `queries` are the names of its parameters.
    record Operation(String method, String path, List<String> queries, Meaning meaning) {

        List<String> placeholders() {
            return IN_PATH.matcher(path).results().map(found -> found.group(1)).toList();
        }
    }

    record Meaning(String id, String tag, String summary) {}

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
                    new Meaning(line.group(4), line.group(5), line.group(6))));
        });
        return all;
    }
}
