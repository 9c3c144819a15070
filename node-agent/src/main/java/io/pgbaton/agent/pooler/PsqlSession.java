package io.pgbaton.agent.pooler;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A `psql` process that runs several scripts after one login. It must be closed after a failure.
final class PsqlSession implements AutoCloseable {

    private final Process psql;
    private final String endMarker = UUID.randomUUID().toString();

    PsqlSession(Process psql) {
        this.psql = psql;
    }

    /// Runs SQL and backslash commands, and returns their output.
    List<String> run(List<String> script, Duration timeout) throws IOException {
        FutureTask<List<String>> exchange = new FutureTask<>(() -> exchange(script));
        Thread.ofPlatform().daemon().name("psql").start(exchange);
        try {
            return exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("psql did not complete its commands", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private List<String> exchange(List<String> script) throws IOException {
        Writer input = psql.outputWriter(StandardCharsets.UTF_8);
        for (String command : script) {
            input.write(command + (command.startsWith("\\") ? "\n" : ";\n"));
        }
        input.write("\\echo " + endMarker + "\n");
        input.flush();
        BufferedReader output = psql.inputReader(StandardCharsets.UTF_8);
        List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.equals(endMarker)) {
                return lines;
            }
            lines.add(line);
        }
        throw new IOException("psql has exited");
    }

    @Override
    public void close() {
        psql.destroyForcibly();
    }
}
