package io.pgbaton.notifier.receiver.alertmanager;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.route.AlertLabels;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A silence as stored in Alertmanager. A silence that pgbaton exported has the original ID appended to its
/// comment.
///
/// @param isExpired whether it timed out or was expired manually in Alertmanager
record AlertmanagerSilence(String id, boolean isExpired, Silence silence, String originId, Instant updated) {

    /// Prefix of the local IDs of silences imported from Alertmanager.
    private static final String PREFIX = "alertmanager_";

    private static final Pattern MARK = Pattern.compile("(.*) \\[pgbaton ([\\w-]{1,80})]", Pattern.DOTALL);
    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_NAME_LENGTH = 100;

    /// Parses one element of the response to `GET /api/v2/silences`.
    static AlertmanagerSilence read(JsonNode json) {
        List<LabelMatcher> matchers = new ArrayList<>();
        json.path("matchers")
                .forEach(each -> matchers.add(new LabelMatcher(
                        each.path("name").asText(),
                        each.path("value").asText(),
                        each.path("isRegex").asBoolean(),
                        each.path("isEqual").asBoolean(true))));
        String id = json.path("id").asText();
        Matcher marked = MARK.matcher(json.path("comment").asText());
        boolean isOurs = marked.matches();
        return new AlertmanagerSilence(
                id,
                json.path("status").path("state").asText().equals("expired"),
                new Silence(
                        PREFIX + id,
                        new Silence.Scope(Glob.ANY, Glob.ANY, false, matchers),
                        Instant.parse(json.path("startsAt").asText()),
                        Instant.parse(json.path("endsAt").asText()),
                        new Silence.Origin(
                                PrintableText.shortened(json.path("createdBy").asText(), MAX_NAME_LENGTH),
                                PrintableText.shortened(json.path("comment").asText(), MAX_REASON_LENGTH))),
                isOurs ? marked.group(2) : "",
                Instant.parse(json.path("updatedAt").asText(Instant.EPOCH.toString())));
    }

    /// Builds the request body for `POST /api/v2/silences`. Matching on the receiver's `labels` keeps the silence
    /// from affecting another fleet.
    static Map<String, Object> toRequest(Silence silence, Map<String, String> labels) {
        List<LabelMatcher> matchers = new ArrayList<>(SilenceMatchers.of(silence.scope()));
        new TreeMap<>(labels).forEach((name, value) -> {
            if (!AlertLabels.NAMES.contains(name)) {
                // The alerts of the Prometheus rules may lack the label.
                matchers.add(LabelMatcher.regex(name, Pattern.quote(value) + "|"));
            }
        });
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("matchers", matchers);
        json.put("startsAt", silence.from().toString());
        json.put("endsAt", silence.until().toString());
        json.put("createdBy", silence.origin().by());
        json.put("comment", silence.origin().reason() + " [pgbaton " + silence.id() + "]");
        return json;
    }

    /// Whether a local silence was imported from Alertmanager.
    static boolean isImported(Silence silence) {
        return silence.id().startsWith(PREFIX);
    }

    /// Whether this silence can match a pgbaton alert, given that every such alert also has `labels`. An unknown
    /// label is assumed to be a cluster label only if the silence matches on a pgbaton alert name. This avoids
    /// importing the silences of unrelated systems.
    boolean appliesToOurAlerts(Map<String, String> labels) {
        List<LabelMatcher> matchers = silence.scope().labels();
        boolean matchesOurAlertName = matchers.stream()
                .anyMatch(matcher -> matcher.name().equals(AlertLabels.NAME)
                        && matcher.isEqual()
                        && matcher.value().contains(AlertLabels.NAME_PREFIX));
        return matchers.stream()
                .allMatch(matcher -> AlertLabels.NAMES.contains(matcher.name())
                        || matcher.matches(labels)
                        || (matchesOurAlertName && !labels.containsKey(matcher.name())));
    }

    /// Converts this silence to a local one, dropping the matchers on `labels`, which every pgbaton alert has.
    Silence toLocalSilence(Map<String, String> labels) {
        List<LabelMatcher> conditions = silence.scope().labels().stream()
                .filter(matcher -> AlertLabels.NAMES.contains(matcher.name()) || !labels.containsKey(matcher.name()))
                .toList();
        return new Silence(
                silence.id(),
                new Silence.Scope(Glob.ANY, Glob.ANY, false, conditions),
                silence.from(),
                silence.until(),
                silence.origin());
    }
}
