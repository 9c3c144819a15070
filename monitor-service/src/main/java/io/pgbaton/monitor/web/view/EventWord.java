package io.pgbaton.monitor.web.view;

import io.pgbaton.contracts.EventKind;
import java.util.Arrays;
import java.util.List;

/// An event type and its description, offered as a suggestion in the event filter.
public record EventWord(String name, String meaning) {

    public static final List<EventWord> ALL = Arrays.stream(EventKind.values())
            .map(kind -> new EventWord(kind.wireName(), kind.meaning()))
            .toList();
}
