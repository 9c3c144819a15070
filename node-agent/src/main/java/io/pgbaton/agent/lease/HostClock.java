package io.pgbaton.agent.lease;

/// `CLOCK_BOOTTIME` in whole milliseconds. It is monotonic and includes the time that the host was suspended. The
/// guard reads the same clock, so both interpret deadlines alike.
public interface HostClock {

    /// Returns the ID of the boot that the times belong to.
    String boot();

    /// Returns the time rounded down. Use it for send times, taken before sending.
    long floor();

    /// Returns the time rounded up. Use it for `now`.
    long ceiling();
}
