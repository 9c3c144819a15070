package io.pgbaton.fleet.sink;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A message that a sink received. `id` is a webhook's message ID, and `title` is a mail's subject or a webhook's
/// event type. `verified` is whether a webhook's signature is valid, and null for mail.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ReceivedMessage(
        Kind kind, Instant at, Envelope envelope, @Nullable Boolean verified, String body) {

    public enum Kind {
        MAIL,
        WEBHOOK
    }

    /// The sender, recipients and title of a message.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Envelope(@Nullable String id, @Nullable String from, List<String> to, String title) {

        public Envelope {
            to = to == null ? List.of() : List.copyOf(to);
        }
    }
}
