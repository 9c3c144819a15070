package io.pgbaton.notifier.opsgenie;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Secret;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import io.pgbaton.notifier.wording.Wording;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An Opsgenie integration, accessed through the Alert API. The incident key is the alert's alias.
public record Opsgenie(String name, HttpAddress address, Secret apiKey) implements HttpEndpoint {

    static final String USUAL_SERVER = "https://api.opsgenie.com";
    private static final String SOURCE = "pgbaton";
    private static final int LONGEST_MESSAGE = 130;
    private static final int LONGEST_DESCRIPTION = 15_000;
    /// Opsgenie limits the details to 8,000 characters in total.
    private static final int MOST_DETAILS = 20;
    private static final int LONGEST_DETAIL = 280;

    @Override
    public Target target() {
        return new Target("opsgenie", name);
    }

    @Override
    public Post post(Telling telling) {
        Post post = switch (telling.notice().turn()) {
            case OPENS, UPDATES, ESCALATES, PASSES -> Post.json(address.at("/v2/alerts"), alert(telling));
            case ACKNOWLEDGES -> about(telling, "acknowledge");
            case RESOLVES -> about(telling, "close");
        };
        return post.with("authorization", "GenieKey " + apiKey.text());
    }

    private Post about(Telling telling, String action) {
        String alias = URLEncoder.encode(telling.notice().key().text(), StandardCharsets.UTF_8)
                .replace("+", "%20");
        return Post.json(
                address.at("/v2/alerts/" + alias + "/" + action + "?identifierType=alias"),
                Map.of(
                        "source",
                        SOURCE,
                        "note",
                        Wording.of(telling.notice().event()).sentence()));
    }

    private static Map<String, Object> alert(Telling telling) {
        Notice notice = telling.notice();
        Wording said = Wording.of(notice.event());
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("message", PrintableText.shortened(said.title(), LONGEST_MESSAGE));
        alert.put("alias", notice.key().text());
        alert.put(
                "description",
                PrintableText.shortened(
                        said.sentence()
                                + telling.link().map(page -> "\n" + page).orElse(""),
                        LONGEST_DESCRIPTION));
        alert.put(
                "tags", List.of("pgbaton", PrintableText.shortened(notice.key().what(), 50)));
        alert.put("details", said.shortened(MOST_DETAILS, LONGEST_DETAIL));
        alert.put("entity", notice.event().cluster().name());
        alert.put("source", SOURCE);
        alert.put("priority", priority(notice.severity()));
        return alert;
    }

    private static String priority(Severity severity) {
        return switch (severity) {
            case CRITICAL -> "P1";
            case ERROR -> "P2";
            case WARNING -> "P3";
            case NOTICE -> "P4";
            case INFO -> "P5";
        };
    }
}
