package io.pgbaton.failover.run;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Marker;

/// Sends barrier markers (rule F2). A lost marker is replaced by one with a new number.
public interface MarkerSender {

    Marker next(ClusterId cluster);

    void send(int partition, Marker marker);
}
