package io.pgbaton.fleet.bench;

import java.util.List;

/// A row of the cold-start table. `missed` lists the targets that were not met.
public sealed interface ColdTableRow permits ColdRow, BusyHostRow {

    String fault();

    List<String> missed();

    /// Returns one cell for each of [ColdRow#HEADINGS].
    List<String> cells();
}
