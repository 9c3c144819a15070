package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.matching.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists, creates and expires silences. Every silence has an end time and a reason.
@Path("/api/v1/silences")
@Blocking
public class SilencesResource {

    private static final String PATTERN = "[a-z0-9_*?-]{1,100}";
    private static final int LONGEST_REASON = 500;
    private static final Duration LONGEST = Duration.ofDays(90);

    private final NotifierService service;
    private final CurrentCaller callers;

    SilencesResource(NotifierService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    /// `clusters` and `what` are glob patterns. `from` defaults to the current time. `labels` holds the matchers of
    /// a silence imported from Alertmanager.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Listed(
            @Nullable String id,
            String clusters,
            @Nullable String what,
            @Nullable Instant from,
            Instant until,
            String by,
            String reason,
            @Nullable String labels) {

        static Listed of(Silence silence) {
            return new Listed(
                    silence.id(),
                    silence.scope().clusters().pattern(),
                    silence.scope().what().pattern(),
                    silence.from(),
                    silence.until(),
                    silence.because().by(),
                    silence.because().reason(),
                    silence.scope().labels().isEmpty()
                            ? null
                            : silence.scope().labels().stream()
                                    .map(LabelMatcher::toString)
                                    .collect(Collectors.joining(",", "{", "}")));
        }
    }

    @GET
    public Response list() {
        return Answers.of(
                service,
                operations -> Answers.good(operations.silences().list(Instant.now()).stream()
                        .map(Listed::of)
                        .toList()));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response begin(byte[] body) {
        if (!(JsonCodec.read(body, Listed.class) instanceof JsonCodec.Known<Listed>(Listed wanted))) {
            return Answers.wrong("Invalid silence. Expected:"
                    + " {\"clusters\":\"orders*\",\"until\":\"…\",\"by\":\"…\",\"reason\":\"…\"}");
        }
        Instant now = Instant.now();
        String what = wanted.what() == null ? Glob.ANY.pattern() : wanted.what();
        Instant from = wanted.from() == null ? now : wanted.from();
        if (!wanted.clusters().matches(PATTERN) || !what.matches(PATTERN)) {
            return Answers.wrong("\"clusters\" and \"what\" must be name patterns consisting of a-z, 0-9, _, -, * and ?");
        }
        if (!Answers.isName(wanted.by())
                || wanted.reason().isBlank()
                || wanted.reason().length() > LONGEST_REASON) {
            return Answers.wrong("A silence requires a user name in \"by\" and a \"reason\" of at most 500 characters");
        }
        if (!wanted.until().isAfter(now)
                || !wanted.until().isAfter(from)
                || wanted.until().isAfter(now.plus(LONGEST))) {
            return Answers.wrong("\"until\" " + wanted.until() + " is out of range: it must be in the future, after \"from\", and at most " + LONGEST.toDays()
                    + " days from now");
        }
        Silence silence = new Silence(
                UUID.randomUUID().toString(),
                new Silence.Scope(new Glob(wanted.clusters()), new Glob(what), false),
                from,
                wanted.until(),
                new Silence.Because(callers.get().signed(wanted.by()), wanted.reason()));
        return Answers.of(service, operations -> {
            operations.silences().save(List.of(silence));
            return Answers.good(Listed.of(silence));
        });
    }

    @POST
    @Path("{id}/end")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response end(@PathParam("id") String id) {
        return Answers.of(
                service,
                operations -> operations.silences().end(id, Instant.now())
                        ? Answers.good(Map.of("ended", id))
                        : Answers.missing("Silence " + id + " does not exist or has expired"));
    }
}
