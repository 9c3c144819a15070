package io.pgbaton.notifier.deliverylog;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One page of a list. `next` is the cursor of the following page, if there is one.
public record ListPage<T>(List<T> rows, Optional<ListCursor> next) {

    public ListPage {
        rows = List.copyOf(rows);
    }

    public <U> ListPage<U> map(Function<T, U> mapper) {
        return new ListPage<>(rows.stream().map(mapper).toList(), next);
    }
}
