package io.pgbaton.cli.security;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton audit show`: lists audit log entries, newest first.
@Command(
        name = "show",
        description =
                "Shows audit log entries, newest first: who requested what, and whether it was allowed. Requires the admin role on all clusters.",
        footer = {"", "Examples:", "  pgbaton audit show --limit 100", "  pgbaton audit show --json"})
public final class AuditShowCommand implements Verb {

    private static final int MAX_LIMIT = 5_000;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of entries (default: 20)")
    private int limit = 20;

    @Option(names = "--json", description = "Print all fields as JSON, with times in UTC")
    private boolean json;

    /// An entry whose event could be parsed.
    record ParsedEntry(long position, ClusterEvent event, String hash) {

        static Optional<ParsedEntry> of(AuditEntry entry) {
            return JsonCodec.read(entry.event().getBytes(StandardCharsets.UTF_8), ClusterEvent.class)
                            instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)
                    ? Optional.of(new ParsedEntry(entry.position(), event, entry.hash()))
                    : Optional.empty();
        }
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        NumberRange.within("--limit", limit, 1, MAX_LIMIT);
        List<AuditEntry> entries = session.monitor().newestAudit(limit);
        List<ParsedEntry> parsed = entries.stream()
                .flatMap(entry -> ParsedEntry.of(entry).stream())
                .toList();
        if (json) {
            session.printJson(parsed);
        } else {
            session.print(table(session, parsed));
        }
        if (parsed.size() < entries.size()) {
            session.progress((entries.size() - parsed.size()) + " entries are unreadable: run pgbaton audit verify");
            return ExitCode.ISSUES_FOUND;
        }
        return ExitCode.SUCCESS;
    }

    /// Shows both addresses of a proxied request, because any caller can claim to act for a client.
    private static String clientAddress(Map<String, String> facts) {
        String address = facts.getOrDefault("address", "");
        return facts.containsKey("client") ? address + " for " + facts.get("client") : address;
    }

    private Table table(Session session, List<ParsedEntry> entries) {
        Table table = new Table("No.", "Timestamp", "Who", "From", "Cluster", "Event", "Details");
        for (ParsedEntry entry : entries) {
            ClusterEvent event = entry.event();
            Map<String, String> facts = event.outcome().data();
            table.row(
                    event.outcome().successful() ? Color.NONE : Color.WARNING,
                    Stream.of(
                                    Long.toString(entry.position()),
                                    session.screen().times().second(event.at()),
                                    facts.getOrDefault("principal", ""),
                                    clientAddress(facts),
                                    event.cluster().name(),
                                    event.subject().kind(),
                                    event.outcome().details())
                            .toList());
        }
        return table;
    }
}
