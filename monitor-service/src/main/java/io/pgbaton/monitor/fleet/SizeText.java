package io.pgbaton.monitor.fleet;

import java.util.Locale;

/// Formats a byte count as `0 B`, `17 kB` or `2.4 MB`, in powers of 1024 like PostgreSQL's `pg_size_pretty`.
public final class SizeText {

    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};

    private SizeText() {}

    public static String of(long bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= 1000 && unit < UNITS.length - 1) {
            amount /= 1024;
            unit++;
        }
        String digits = unit == 0 || amount >= 10 ? "%.0f" : "%.1f";
        return String.format(Locale.ROOT, digits + " %s", amount, UNITS[unit]);
    }
}
