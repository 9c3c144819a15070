package io.pgbaton.notifier.listing;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Some rows of a list; `next` is where it goes on, when it does.
public record ListPage<T>(List<T> rows, Optional<ListCursor> next) {

    public ListPage {
        rows = List.copyOf(rows);
    }

    public <U> ListPage<U> map(Function<T, U> each) {
        return new ListPage<>(rows.stream().map(each).toList(), next);
    }
}
