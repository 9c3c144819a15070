package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.io.File;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Runs a command on the notifier's host. Exit status 0 means success; any other status is retried like any failed
/// delivery.
record LocalCommand(String name, String command) implements NotificationReceiver {

    private static final Set<String> INHERITED = Set.of("PATH", "HOME", "LANG", "LC_ALL", "TZ");
    /// PostgreSQL's timestamp format, which is what repmgr passes.
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSx", Locale.ROOT);

    @Override
    public ReceiverId target() {
        return new ReceiverId("command", name);
    }

    @Override
    public String fingerprint() {
        return command;
    }

    /// Shows only the placeholder values, because the command itself may contain a password.
    @Override
    public Preview preview(HttpReceiver.MessageContext context) {
        Map<String, String> head = new TreeMap<>();
        values(context.delivery().event()).forEach((placeholder, value) -> head.put("%" + placeholder, value));
        return new Preview(head, "");
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh", "-c", ShellCommandTemplate.of(command).script())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true);
        // The service's environment contains passwords.
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().putAll(variables(delivery.event()));
        try {
            return run(builder.start(), transport);
        } catch (IOException e) {
            return AttemptOutcome.Failed.because("cannot start the command: " + e.getMessage());
        }
    }

    private static AttemptOutcome run(Process process, DeliveryTransport transport) throws InterruptedException {
        CommandOutput output = CommandOutput.of(process);
        try {
            if (!process.waitFor(transport.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                return AttemptOutcome.Failed.because(
                        "the command timed out after " + transport.timeout().toSeconds() + " s and was killed");
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            // Process.destroyForcibly would also close the output, which may still be unread.
            process.toHandle().destroyForcibly();
        }
        String reply = "exit code " + process.exitValue() + output.asSuffix();
        return process.exitValue() == 0 ? new AttemptOutcome.Delivered(reply) : AttemptOutcome.Failed.because(reply);
    }

    /// Strips control characters: an environment variable cannot contain NUL, and scripts may print the values.
    private static Map<String, String> variables(ClusterEvent event) {
        Map<String, String> variables = new HashMap<>();
        values(event)
                .forEach((placeholder, value) ->
                        variables.put(ShellCommandTemplate.variable(placeholder), PrintableText.of(value)));
        return variables;
    }

    /// Returns the values of repmgr's placeholders. `%p`, `%c` and `%a` describe the other node in the event: the
    /// former primary, the upstream, or the primary that a standby joined.
    private static Map<Character, String> values(ClusterEvent event) {
        NodeId node = event.subject().node();
        Map<String, String> data = event.outcome().data();
        return Map.of(
                'n', node == null ? "" : node.toString(),
                'e', repmgrName(event),
                's', event.outcome().successful() ? "1" : "0",
                't', TIME.format(event.at().atZone(ZoneId.systemDefault())),
                'd', event.outcome().details(),
                'p', first(data, "former_primary", "upstream", "primary"),
                'c', first(data, "upstream_conninfo", "primary_conninfo"),
                'a', first(data, "upstream_name", "primary_name"));
    }

    private static String first(Map<String, String> data, String... names) {
        return Arrays.stream(names)
                .filter(data::containsKey)
                .map(data::get)
                .findFirst()
                .orElse("");
    }

    private static String repmgrName(ClusterEvent event) {
        return event.knownKind()
                .map(EventKind::repmgrName)
                .filter(name -> !name.isEmpty())
                .orElse(event.subject().kind());
    }
}
