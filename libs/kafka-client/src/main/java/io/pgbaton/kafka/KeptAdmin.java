package io.pgbaton.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// A thread-safe admin client that is replaced when the [BrokerList] changes, or the wall clock is set back.
public final class KeptAdmin implements AutoCloseable {

    private final Map<String, Object> settings;
    private @Nullable Open open;
    private boolean closed;

    private record Open(String servers, Admin admin, ClockWatch clock) {
        void close() {
            clock.close();
            admin.close(Duration.ZERO);
        }
    }

    public KeptAdmin(Map<String, Object> settings) {
        this.settings = new HashMap<>(settings);
    }

    /// Creates the client on first use, because the bootstrap host names may not resolve at startup.
    public synchronized Admin get() {
        if (closed) {
            throw new KafkaException("the service is stopping");
        }
        String servers = ClientSettings.brokersOf(settings).servers();
        if (open == null || !open.servers().equals(servers) || open.clock().wasSetBack()) {
            settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
            Admin admin = Admin.create(settings);
            Optional.ofNullable(open).ifPresent(Open::close);
            open = new Open(servers, admin, ClockWatch.of(admin));
        }
        return open.admin();
    }

    @Override
    public synchronized void close() {
        closed = true;
        Optional.ofNullable(open).ifPresent(Open::close);
    }
}
