package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import java.time.Instant;

/// A finding that has been opened and not yet resolved. `id` identifies this occurrence, and `message` is the text
/// at the time it opened.
public record OpenFinding(
        String id, ClusterId cluster, FindingKey key, Severity severity, Instant opened, String sentence) {}
