package io.pgbaton.fleet.demo;

import java.util.List;
import java.util.Map;

/// The result of the demo, as printed by `--json`.
public record DemoReport(
        boolean successful, Rows rows, List<FailureReport> acts, Map<String, Long> gapMedians, List<DemoCheck> checks) {

    /// Row counts. `lostInCrash` rows were acknowledged before a postmaster crash, and `lostWithHost` rows before a
    /// host loss. Asynchronous replication may lose rows only with a host. `firstLost` lists the first lost rows
    /// for diagnosis.
    public record Rows(
            long acknowledged,
            long lostInCrash,
            WithHost lostWithHost,
            Map<String, Long> missingOn,
            List<LostRow> firstLost) {}

    /// `rows` is the number of lost rows that the failed host had acknowledged. `receivable` is how many of them
    /// were old enough that a streaming standby must have received them.
    public record WithHost(long rows, long receivable) {}

    /// A lost row that `node` acknowledged `beforeBlowMillis` before the next kill.
    public record LostRow(long id, String node, long beforeBlowMillis) {}

    public DemoReport {
        acts = List.copyOf(acts);
        checks = List.copyOf(checks);
    }
}
