package io.pgbaton.credentials.signing;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A record as read from Kafka. `appended` is the broker's append time. `signature` is the value of the header
/// [RecordSigner#HEADER], or null if there is none.
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SignedRecord(
        String topic,
        int partition,
        long offset,
        Instant appended,
        byte @Nullable [] key,
        byte @Nullable [] value,
        byte @Nullable [] signature) {}
