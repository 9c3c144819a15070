package io.pgbaton.monitor.kafka;

import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs at startup how many clusters the heap can hold. `./bench monitor` can verify the estimate.
@ApplicationScoped
class HeapCapacityEstimate {

    private static final Logger LOG = LoggerFactory.getLogger(HeapCapacityEstimate.class);

    private static final long MIB = 1 << 20;
    /// The service itself, with one batch in flight per channel.
    private static final long BASE_BYTES = 160 * MIB;
    /// Three nodes with their metrics, plus headroom for snapshots.
    private static final long BYTES_PER_CLUSTER = 64 * 1024;

    void start(@Observes StartupEvent started) {
        long heap = Runtime.getRuntime().maxMemory();
        LOG.info(
                "The {} MiB heap supports about {} three-node clusters; set PGBATON_JAVA_OPTS=-Xmx… to increase it",
                heap / MIB,
                clusters(heap));
    }

    private static long clusters(long heapBytes) {
        return Math.max(100, (heapBytes - BASE_BYTES) / BYTES_PER_CLUSTER / 100 * 100);
    }
}
