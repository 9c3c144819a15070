package io.pgbaton.agent.http;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.impl.VertxBuilder;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Creates a Vert.x instance with one event loop and little memory, because the agent shares its host with
/// PostgreSQL.
final class MinimalVertx {

    /// System properties that Netty and Vert.x read at class loading. By default, Netty allocates 4 MB chunks.
    /// Callers resolve host names themselves.
    private static final Map<String, String> SETTINGS = Map.of(
            "io.netty.allocator.maxOrder", "3",
            "io.netty.allocator.numDirectArenas", "1",
            "io.netty.allocator.numHeapArenas", "1",
            "io.netty.handler.ssl.noOpenSsl", "true",
            "io.netty.leakDetection.level", "disabled",
            "io.netty.noKeySetOptimization", "true",
            "vertx.disableDnsResolver", "true");

    private static final int POOL_SIZE = 1;

    private MinimalVertx() {}

    static Vertx create(ConnectionLimiter connections) {
        SETTINGS.forEach((name, value) -> {
            if (System.getProperty(name) == null) {
                System.setProperty(name, value);
            }
        });
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(POOL_SIZE)
                .setWorkerPoolSize(POOL_SIZE)
                .setInternalBlockingPoolSize(POOL_SIZE)
                .setUseDaemonThread(true)
                // Do not warn about blocked threads after the host has stalled.
                .setBlockedThreadCheckInterval(TimeUnit.DAYS.toMillis(1))
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
        return new VertxBuilder(options)
                .findTransport(new BoundedTransport(connections))
                .init()
                .vertx();
    }
}
