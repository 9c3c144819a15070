package io.pgbaton.agent.pooler;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Pauses PgBouncer's databases for a switchover. `PAUSE` takes effect immediately, but returns only when all
/// server connections are released, which an idle client of a session pool prevents. The commands therefore run in
/// the background, and the pause is complete when the other pools have no open transaction.
final class PgBouncerPause {

    private final PgBouncerConsole console;
    private final List<String> databases;
    private final Runnable onPaused;
    private final Map<String, CompletableFuture<Boolean>> latest = new HashMap<>();
    private final List<CompletableFuture<Boolean>> running = new ArrayList<>();

    /// `onPaused` is called when all `PAUSE` commands have succeeded.
    PgBouncerPause(PgBouncerConsole console, List<String> databases, Runnable onPaused) {
        this.console = console;
        this.databases = databases;
        this.onPaused = onPaused;
    }

    void start() {
        databases.forEach(this::send);
        var _ = CompletableFuture.allOf(latest.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(onPaused);
    }

    /// Returns why the pause is not complete yet, and repeats the commands that had no effect.
    Optional<String> obstacle() throws IOException {
        if (latest.values().stream().allMatch(command -> command.getNow(false))) {
            return Optional.empty();
        }
        PgBouncerStatus status = console.status();
        List<String> obstacles = new ArrayList<>();
        for (String name : databases) {
            PgBouncerStatus.Database database = status.databases().get(name);
            if (database == null) {
                obstacles.add("database " + name + " is not configured in PgBouncer");
            } else if (!database.paused()) {
                obstacles.add("PAUSE has no effect on database " + name + "; the agent's user must be in admin_users");
                if (Optional.ofNullable(latest.get(name))
                        .filter(command -> !command.isDone())
                        .isEmpty()) {
                    send(name);
                }
            } else if (database.transactions() > 0) {
                obstacles.add("database " + name + " has open transactions");
            }
        }
        return obstacles.stream().findFirst();
    }

    /// Whether a `PAUSE` command is still running. It could take effect after a `RESUME`.
    boolean isRunning() {
        running.removeIf(CompletableFuture::isDone);
        return !running.isEmpty();
    }

    private void send(String database) {
        CompletableFuture<Boolean> command =
                CompletableFuture.supplyAsync(() -> console.pause(database), Thread::startVirtualThread);
        latest.put(database, command);
        running.add(command);
    }
}
