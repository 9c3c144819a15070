package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// A cluster's fencing token. It increases with every election, completed or not. Zero means that there is no term
/// yet.
public record Term(@JsonValue long value) implements Comparable<Term> {

    public static final Term NONE = new Term(0);

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Term {
        if (value < 0) {
            throw new IllegalArgumentException("term " + value + " is negative");
        }
    }

    public Term next() {
        return new Term(Math.addExact(value, 1));
    }

    public boolean isAbove(Term other) {
        return value > other.value;
    }

    public boolean isAtLeast(Term other) {
        return value >= other.value;
    }

    public static Term highest(Term one, Term other) {
        return one.isAbove(other) ? one : other;
    }

    @Override
    public int compareTo(Term other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
