package io.pgbaton.fleet.demo;

import java.util.Collection;

/// One check of the demo, with the observed and the expected value. `slow` marks a time above the typical one.
public record DemoCheck(String what, boolean holds, boolean slow, String found, String bound) {

    private DemoCheck(String what, boolean holds, String found, String bound) {
        this(what, holds, false, found, bound);
    }

    /// Reports a time together with its typical value. It never fails, because it depends on the machine.
    public static DemoCheck timing(String what, long found, long typical, String unit) {
        return new DemoCheck(
                what, true, found >= typical, found + " " + unit, "typically under " + typical + " " + unit);
    }

    /// Reports a count that depends on the progress of a background consumer. It never fails.
    public static DemoCheck informational(String what, long found) {
        return new DemoCheck(what, true, Long.toString(found), "typically above 0");
    }

    public static DemoCheck atLeastOne(String what, long found) {
        return new DemoCheck(what, found >= 1, Long.toString(found), "at least 1");
    }

    public static DemoCheck none(String what, long found) {
        return new DemoCheck(what, found == 0, Long.toString(found), "0");
    }

    public static boolean allPassed(Collection<DemoCheck> checks) {
        return checks.stream().allMatch(DemoCheck::holds);
    }
}
