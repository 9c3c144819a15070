package io.pgbaton.agent.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats a failed start with English messages if the server logs in another language. [ServerLog] can then find
/// the error, and the agent can recognize a data directory that is beyond recovery.
///
/// @param language supplies the configured `lc_messages`
public record EnglishLogRetry(ServerStarter starter, ServerProcesses processes, Supplier<String> language)
        implements ServerStarter {

    private static final Logger LOG = LoggerFactory.getLogger(EnglishLogRetry.class);

    @Override
    public PostgresPrograms.Result run(List<String> command, Duration timeout) {
        PostgresPrograms.Result first = starter.run(command, timeout);
        if (first.succeeded()
                || processes.postmaster().isPresent()
                || language.get().matches("(?:C|POSIX|en)(?:[_.].*)?|")) {
            return first;
        }
        List<String> inEnglish = new ArrayList<>(command);
        inEnglish.addAll(List.of("-o", "-c lc_messages=C"));
        PostgresPrograms.Result second = starter.run(inEnglish, timeout);
        if (processes.postmaster().isPresent()) {
            LOG.warn("PostgreSQL started at the second attempt, and uses lc_messages = 'C' until its next restart");
        }
        return second;
    }
}
