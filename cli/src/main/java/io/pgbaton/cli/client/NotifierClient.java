package io.pgbaton.cli.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Client for the notifier service: the delivery log, subscriptions, incidents and silences.
public final class NotifierClient {

    private static final String SUBSCRIPTIONS = "/api/v1/subscriptions";
    private static final int PAGE_SIZE = 1_000;

    private final ServiceClient service;

    public NotifierClient(ServiceAddresses addresses, ServiceLogin login) {
        this.service = new ServiceClient(addresses, login);
    }

    public void requireReady() {
        service.requireReady();
    }

    /// A row of the delivery log. `turn` is the transition that the event caused in its `incident`. `state` is
    /// pending, delivered, dead or withheld.
    public record LoggedMessage(
            String id, EventSummary about, Recipient addressed, DeliveryState state, List<Attempt> attempts) {

        public LoggedMessage {
            attempts = attempts == null ? List.of() : List.copyOf(attempts);
        }

        public record EventSummary(
                String event,
                String kind,
                String cluster,
                String severity,
                Instant at,
                @Nullable String incident,
                @Nullable String turn) {}

        public record Recipient(String subscription, String kind, String target) {}

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        public record DeliveryState(
                String state,
                Instant since,
                @Nullable Instant due,
                @Nullable Instant finishedAt,
                @Nullable String why) {}

        public record Attempt(int number, Instant at, String result, String reply, long millis) {}
    }

    /// Selects delivery log rows. `event` is an event ID or type. An empty component matches everything.
    public record LogFilter(
            String event, Optional<ClusterId> cluster, String state, String target, Optional<Instant> since) {

        private String query() {
            return "&event=" + URLEncoder.encode(event, StandardCharsets.UTF_8)
                    + parameter("cluster", cluster.map(ClusterId::name).orElse(""))
                    + parameter("state", state)
                    + parameter("target", target)
                    + parameter("since", since.map(Instant::toString).orElse(""));
        }

        private static String parameter(String name, String value) {
            return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
        }
    }

    /// Returns matching rows, newest first.
    public PartialList<LoggedMessage> log(int limit, LogFilter filter) {
        String first = "/api/v1/deliveries?limit=" + Math.min(limit, PAGE_SIZE) + filter.query();
        return service.pages(first, limit, LoggedMessage.class);
    }

    public record CheckSummary(int subscriptions, int receivers) {}

    /// Validates the text of a subscriptions file, and fails with the first error.
    public CheckSummary check(String yaml) {
        return service.post("/api/v1/subscriptions/check", Map.of("yaml", yaml), CheckSummary.class);
    }

    /// Returns the JSON Schema of the subscriptions file.
    public Map<?, ?> schema() {
        return service.get("/api/v1/subscriptions/schema", Map.class);
    }

    /// A subscription. `from` is `file` or `rest`. `subscription` is the definition of one that was created through
    /// the REST API.
    public record SubscriptionEntry(
            String name,
            String from,
            List<String> to,
            @Nullable Map<String, Object> subscription) {}

    /// `complaints` describe subscriptions that are defined but not in effect.
    public record SubscriptionList(long edition, List<SubscriptionEntry> subscriptions, List<String> complaints) {}

    public SubscriptionList listSubscriptions() {
        return service.get(SUBSCRIPTIONS, SubscriptionList.class);
    }

    /// The result of a change or dry run. `previews` are the messages that receivers would get.
    public record SubscriptionChange(
            long edition,
            @Nullable List<String> subscriptions,
            @Nullable List<MessagePreview> previews) {

        public record MessagePreview(
                String target, @Nullable Map<String, String> head, String body) {}
    }

    /// The options of a change. It applies only if the subscriptions are still at this `edition`.
    public record ChangeOptions(long edition, String by, boolean dryRun) {

        private String query() {
            return "?dryRun=" + dryRun + "&by=" + URLEncoder.encode(by, StandardCharsets.UTF_8);
        }

        private String tag() {
            return "\"" + edition + "\"";
        }
    }

    /// Creates or updates a subscription. With an empty name, the list in `yaml` replaces all subscriptions created
    /// through the REST API.
    public SubscriptionChange subscribe(String name, String yaml, ChangeOptions options) {
        String path = name.isEmpty() ? SUBSCRIPTIONS : pathOf(name);
        return service.put(path + options.query(), Map.of("yaml", yaml), options.tag())
                .orThrow()
                .as(SubscriptionChange.class);
    }

    public SubscriptionChange unsubscribe(String name, ChangeOptions options) {
        return service.delete(pathOf(name) + options.query(), options.tag())
                .orThrow()
                .as(SubscriptionChange.class);
    }

    private static String pathOf(String name) {
        return SUBSCRIPTIONS + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    public record TestResult(String target, String result, String reply, long millis) {}

    /// Sends a test message.
    public TestResult test(String target, String by) {
        return service.post("/api/v1/targets/test", Map.of("target", target, "by", by), TestResult.class);
    }

    /// The message that a receiver would get. `head` contains its headers.
    public record Preview(Map<String, String> head, String body) {}

    public Preview preview(String target, String event) {
        return service.get(
                "/api/v1/targets/preview?target=" + URLEncoder.encode(target, StandardCharsets.UTF_8) + "&event="
                        + URLEncoder.encode(event, StandardCharsets.UTF_8),
                Preview.class);
    }

    /// Selects the deliveries to retry. A null component matches everything.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Replay(
            @Nullable String id,
            @Nullable String target,
            @Nullable String cluster,
            @Nullable Instant since,
            boolean delivered) {}

    private record Replayed(int replayed) {}

    public int replay(Replay wanted) {
        return service.post("/api/v1/deliveries/replay", wanted, Replayed.class).replayed();
    }

    public record OpenIncident(
            String id,
            String cluster,
            String what,
            @Nullable String about,
            String status,
            Instant since,
            @Nullable Instant over,
            int times,
            String details) {}

    /// Returns incidents, newest first. Resolved incidents are included only if `all` is true.
    public PartialList<OpenIncident> incidents(boolean all) {
        return service.pages("/api/v1/incidents?all=" + all, Integer.MAX_VALUE, OpenIncident.class);
    }

    public void acknowledge(String incident, String by) {
        act(incident, "acknowledge", by);
    }

    public void resolve(String incident, String by) {
        act(incident, "resolve", by);
    }

    private void act(String incident, String action, String by) {
        String path = "/api/v1/incidents/" + URLEncoder.encode(incident, StandardCharsets.UTF_8) + "/" + action;
        service.post(path, Map.of("by", by)).orThrow();
    }

    /// A silence. `labels` are the label matchers of a silence that was created in Alertmanager.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Silence(
            @Nullable String id,
            String clusters,
            @Nullable String what,
            @Nullable Instant from,
            Instant until,
            String by,
            String reason,
            @Nullable String labels) {}

    public List<Silence> silences() {
        return List.of(service.get("/api/v1/silences", Silence[].class));
    }

    public Silence silence(Silence wanted) {
        return service.post("/api/v1/silences", wanted, Silence.class);
    }

    public void endSilence(String id) {
        service.post("/api/v1/silences/" + URLEncoder.encode(id, StandardCharsets.UTF_8) + "/end", Map.of())
                .orThrow();
    }
}
