package io.pgbaton.notifier.alertmanager;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.matching.AlertLabels;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.matching.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A silence as Alertmanager has it. One that was made by pgbaton names that one's id behind its reason.
///
/// @param isOver it has expired there, by its time or by a person
record SharedSilence(String id, boolean isOver, Silence silence, String madeFrom) {

    /// What the ids begin with that silences of Alertmanager have here.
    private static final String PREFIX = "alertmanager_";

    private static final Pattern MARK = Pattern.compile("(.*) \\[pgbaton ([\\w-]{1,80})]", Pattern.DOTALL);
    private static final int LONGEST_REASON = 500;
    private static final int LONGEST_NAME = 100;

    /// As one of the list that `GET /api/v2/silences` answers.
    static SharedSilence read(JsonNode json) {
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
        return new SharedSilence(
                id,
                json.path("status").path("state").asText().equals("expired"),
                new Silence(
                        PREFIX + id,
                        new Silence.Scope(Glob.ANY, Glob.ANY, false, matchers),
                        Instant.parse(json.path("startsAt").asText()),
                        Instant.parse(json.path("endsAt").asText()),
                        new Silence.Because(
                                PrintableText.shortened(json.path("createdBy").asText(), LONGEST_NAME),
                                PrintableText.shortened(json.path("comment").asText(), LONGEST_REASON))),
                isOurs ? marked.group(2) : "");
    }

    /// What `POST /api/v2/silences` takes.
    static Map<String, Object> written(Silence silence) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("matchers", SilenceMatchers.of(silence.scope()));
        json.put("startsAt", silence.from().toString());
        json.put("endsAt", silence.until().toString());
        json.put("createdBy", silence.because().by());
        json.put("comment", silence.because().reason() + " [pgbaton " + silence.id() + "]");
        return json;
    }

    /// Whether a silence that is known here was made at Alertmanager.
    static boolean isTheirs(Silence silence) {
        return silence.id().startsWith(PREFIX);
    }

    /// Whether it can cover an alert of ours, all of which have `labels` besides their own. Any other label may be
    /// one of a cluster: that is taken to be meant when it names our alerts, and not for all that others have
    /// silenced.
    boolean concerns(Map<String, String> labels) {
        List<LabelMatcher> matchers = silence.scope().labels();
        boolean namesOurs = matchers.stream()
                .anyMatch(matcher -> matcher.name().equals(AlertLabels.NAME)
                        && matcher.isEqual()
                        && matcher.value().contains(AlertLabels.OURS));
        return matchers.stream()
                .allMatch(matcher -> AlertLabels.NAMES.contains(matcher.name())
                        || matcher.matches(labels)
                        || (namesOurs && !labels.containsKey(matcher.name())));
    }

    /// The same as it counts here: what all of our alerts have, `labels`, is no condition.
    Silence counting(Map<String, String> labels) {
        List<LabelMatcher> conditions = silence.scope().labels().stream()
                .filter(matcher -> AlertLabels.NAMES.contains(matcher.name()) || !labels.containsKey(matcher.name()))
                .toList();
        return new Silence(
                silence.id(),
                new Silence.Scope(Glob.ANY, Glob.ANY, false, conditions),
                silence.from(),
                silence.until(),
                silence.because());
    }
}
