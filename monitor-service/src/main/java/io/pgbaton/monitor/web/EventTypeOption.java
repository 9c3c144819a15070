package io.pgbaton.monitor.web;

import io.pgbaton.contracts.EventKind;
import java.util.Arrays;
import java.util.List;

/// An event type and its description, offered as a suggestion in the event filter.
public record EventTypeOption(String name, String meaning) {

    public static final List<EventTypeOption> ALL = Arrays.stream(EventKind.values())
            .map(kind -> new EventTypeOption(kind.wireName(), kind.meaning()))
            .toList();
}
