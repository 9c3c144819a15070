package io.pgbaton.contracts.report;

/// The progress of a clone. `totalBytes` is estimated at the start and is never less than `copiedBytes`.
public record Copying(long copiedBytes, long totalBytes, long bytesPerSecond) {

    /// Returns at most 99, because only a finished clone is 100 % complete.
    public int percent() {
        return totalBytes <= 0 ? 0 : (int) Math.min(99, copiedBytes * 100 / totalBytes);
    }
}
