package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.pgbaton.contracts.text.PrintableText;

/// The ID of an operator request. Requests with the same ID are idempotent.
public record RequestId(@JsonValue String value) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public RequestId {
        if (value.isBlank() || value.length() > 64 || !PrintableText.of(value).equals(value)) {
            throw new IllegalArgumentException("a request id must have 1 to 64 printable characters");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
