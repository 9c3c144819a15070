package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.List;

/// Parses a `command` entry under `to`.
public final class LocalCommandReader implements ReceiverReader {

    private static final String KEY = "command";

    @Override
    public List<KeyDefinition> keys() {
        return List.of(
                KeyDefinition.text(
                        KEY, "shell command; supports repmgr's placeholders %n, %e, %s, %t, %d, %p, %c and %a"),
                KeyDefinition.text(
                        "name", "receiver name in the delivery log (default: the first word of the command)"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        String command = to.at(KEY).text();
        String program = command.split("\\s", 2)[0];
        return List.of(new LocalCommand(to.at("name").optionalText().orElse(program), command));
    }
}
