package io.pgbaton.failover.http;

import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs at startup how many clusters the heap can hold. `./bench fleet` can verify the estimate.
@ApplicationScoped
class HeapCapacityLog {

    private static final Logger LOG = LoggerFactory.getLogger(HeapCapacityLog.class);
    private static final long MIB = 1 << 20;
    private static final long BASE_BYTES = 128 * MIB;

    /// Three nodes and a recent failover, plus the free space that keeps garbage collection cheap.
    private static final long BYTES_PER_CLUSTER = 80 * 1024;

    void start(@Observes StartupEvent started) {
        long heap = Runtime.getRuntime().maxMemory();
        LOG.info(
                "The {} MiB heap supports about {} three-node clusters; set PGBATON_JAVA_OPTS=-Xmx… to increase it",
                heap / MIB,
                Math.max(100, (heap - BASE_BYTES) / BYTES_PER_CLUSTER / 100 * 100));
    }
}
