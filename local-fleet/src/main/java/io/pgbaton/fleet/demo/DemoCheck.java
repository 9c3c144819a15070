package io.pgbaton.fleet.demo;

import java.util.Collection;

/// One thing that must hold, what was found, and what was asked for. `slow` is a time above the usual one.
public record DemoCheck(String what, boolean holds, boolean slow, String found, String bound) {

    private DemoCheck(String what, boolean holds, String found, String bound) {
        this(what, holds, false, found, bound);
    }

    /// A time, which says as much about the machine: told beside what it usually is, and never wrong.
    public static DemoCheck told(String what, long found, long usual, String unit) {
        return new DemoCheck(
                what, true, found >= usual, found + " " + unit, "on a quiet machine under " + usual + " " + unit);
    }

    /// A number that says how far a reader in the background is: told, and never wrong.
    public static DemoCheck counted(String what, long found) {
        return new DemoCheck(what, true, Long.toString(found), "usually some");
    }

    public static DemoCheck atLeastOne(String what, long found) {
        return new DemoCheck(what, found >= 1, Long.toString(found), "at least 1");
    }

    public static DemoCheck none(String what, long found) {
        return new DemoCheck(what, found == 0, Long.toString(found), "0");
    }

    public static boolean allHold(Collection<DemoCheck> checks) {
        return checks.stream().allMatch(DemoCheck::holds);
    }
}
