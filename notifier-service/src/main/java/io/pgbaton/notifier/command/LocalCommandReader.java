package io.pgbaton.notifier.command;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.List;

/// Parses a `command` entry under `to`.
public final class LocalCommandReader implements EndpointReader {

    private static final String KEY = "command";

    @Override
    public List<KnownKey> keys() {
        return List.of(
                KnownKey.text(KEY, "shell command; supports repmgr's placeholders %n, %e, %s, %t, %d, %p, %c and %a"),
                KnownKey.text("name", "receiver name in the delivery log (default: the first word of the command)"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        String command = to.at(KEY).text();
        String program = command.split("\\s", 2)[0];
        return List.of(new LocalCommand(to.at("name").optionalText().orElse(program), command));
    }
}
