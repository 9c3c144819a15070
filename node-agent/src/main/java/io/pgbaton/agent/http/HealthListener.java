package io.pgbaton.agent.http;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.tls.FleetTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `health_listen`. It waits while the port is in use, and so takes over from Patroni as soon as that exits.
record HealthListener(AgentConfig.Listen address, Optional<FleetTls> tls, WebRoutes routes) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(HealthListener.class);
    private static final long RETRY_MILLIS = 20;

    @Override
    public void run() {
        LogThrottle warnings = new LogThrottle();
        while (!Thread.currentThread().isInterrupted()) {
            try {
                serve(new InetSocketAddress(address.host(), address.port()));
            } catch (IOException e) {
                if (warnings.isDue()) {
                    LOG.warn("Waiting to listen on health_listen '{}': {}", address, e.getMessage());
                }
                Pause.millis(RETRY_MILLIS);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private void serve(InetSocketAddress socket) throws IOException, InterruptedException {
        // A failed start of the listener costs far more than this test.
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(socket);
        }
        try (HttpListener _ = HttpListener.start(socket, new HttpListener.Access(tls, false), routes)) {
            LOG.info("Serving health checks on {}", address);
            Thread.sleep(Long.MAX_VALUE);
        }
    }
}
