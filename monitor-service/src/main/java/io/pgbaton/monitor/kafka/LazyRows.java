package io.pgbaton.monitor.kafka;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/// A list that decodes records on first access, in order, so that the database can write the first rows while the
/// rest are decoded. [#size] decodes all of them. Not thread-safe.
final class LazyRows<R, T> extends AbstractList<T> {

    private final Iterator<R> records;
    private final Function<R, Optional<T>> read;
    private final List<T> made;

    LazyRows(List<R> records, Function<R, Optional<T>> read) {
        this.records = records.iterator();
        this.read = read;
        this.made = new ArrayList<>(records.size());
    }

    private boolean has(int index) {
        while (made.size() <= index && records.hasNext()) {
            read.apply(records.next()).ifPresent(made::add);
        }
        return index < made.size();
    }

    @Override
    public T get(int index) {
        has(index);
        return made.get(index);
    }

    @Override
    public int size() {
        has(Integer.MAX_VALUE);
        return made.size();
    }

    @Override
    public boolean isEmpty() {
        return !has(0);
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return has(next);
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return made.get(next++);
            }
        };
    }
}
