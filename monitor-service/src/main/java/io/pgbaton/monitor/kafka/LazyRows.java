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
    private final Function<R, Optional<T>> decode;
    private final List<T> decoded;

    LazyRows(List<R> records, Function<R, Optional<T>> decode) {
        this.records = records.iterator();
        this.decode = decode;
        this.decoded = new ArrayList<>(records.size());
    }

    private boolean decodeThrough(int index) {
        while (decoded.size() <= index && records.hasNext()) {
            decode.apply(records.next()).ifPresent(decoded::add);
        }
        return index < decoded.size();
    }

    @Override
    public T get(int index) {
        decodeThrough(index);
        return decoded.get(index);
    }

    @Override
    public int size() {
        decodeThrough(Integer.MAX_VALUE);
        return decoded.size();
    }

    @Override
    public boolean isEmpty() {
        return !decodeThrough(0);
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return decodeThrough(next);
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return decoded.get(next++);
            }
        };
    }
}
