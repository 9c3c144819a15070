package io.pgbaton.fleet.access;

import io.pgbaton.fleet.plan.ServiceInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Checks whether a component is ready.
public final class ReadinessProbe {

    private final JsonHttpClient http;

    public ReadinessProbe(ServiceInstance service, OperatorLogin login) {
        this.http = new JsonHttpClient(service.url(login.plan()), login);
    }

    /// Whether the service's readiness endpoint reports that it is ready.
    public boolean isReady() {
        return http.respondsOk("/q/health/ready");
    }

    public MetricsSnapshot metrics() {
        return new MetricsSnapshot(http.text("/metrics"));
    }

    /// Whether a process is listening on `port`.
    public static boolean isListening(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
