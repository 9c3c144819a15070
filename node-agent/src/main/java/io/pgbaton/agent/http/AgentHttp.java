package io.pgbaton.agent.http;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.agent.peer.PeerQuery;
import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The agent's two HTTP listeners: one for load balancers and users, and one for the other agents of the cluster,
/// so that load on the first cannot delay them. Most responses come from cached state, and a request that blocks
/// does not delay other requests.
public final class AgentHttp implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentHttp.class);
    private static final long BIND_RETRY_MILLIS = 20;

    private final AgentConfig.Local local;
    private final Optional<FleetTls> tls;
    private final WebRoutes publicRoutes;
    private final WebRoutes peerRoutes;
    private final WebRoutes healthRoutes;
    private final StandbyLag lag;
    private boolean servesHealth;
    private final List<HttpListener> listeners = new ArrayList<>();

    /// The data sources of the endpoints. A witness has no `consent`, because it takes no part in provisional terms.
    public record Sources(
            Supplier<AgentNodeStatus> nodeStatus,
            Supplier<AgentKafka.Statistics> kafkaMetrics,
            DataDirectory directory,
            LeaseState leases,
            Reachability reachability,
            PrimaryCheck.Routing routing,
            Predicate<Term> votesFor,
            Optional<Function<TermMessage.Request, TermMessage.Response>> consent,
            Map<String, PeerQuery.Handler> queries) {}

    public AgentHttp(AgentConfig config, Optional<FleetTls> tls, Sources sources) {
        this.local = config.local();
        this.tls = tls;
        this.lag = new StandbyLag(sources);
        this.publicRoutes = new PublicRoutes(
                sources, lag, tls.isEmpty() || local.insecure() || local.http().isLoopback(), local.dialects());
        this.peerRoutes = new PeerRoutes(config, sources);
        this.healthRoutes = new PublicRoutes(sources, lag, false, local.dialects());
    }

    /// Serves `health_listen`. It waits while the port is in use, and so takes over from Patroni as soon as that exits.
    public void listenForHealthChecks() throws IOException, InterruptedException {
        if (servesHealth || local.health().isEmpty()) {
            return;
        }
        AgentConfig.Listen address = local.health().get().address();
        LogThrottle warnings = new LogThrottle();
        while (!isFree(address, warnings)) {
            Thread.sleep(BIND_RETRY_MILLIS);
        }
        synchronized (this) {
            if (!listeners.isEmpty()) {
                HttpListener.Access access = new HttpListener.Access(
                        tls.filter(_ -> local.health().get().tls()), false);
                listeners.add(HttpListener.start(
                        new InetSocketAddress(address.host(), address.port()), access, healthRoutes));
                servesHealth = true;
                LOG.info("Serving health checks on {}", address);
            }
        }
    }

    /// A failed start of a listener costs far more than this test.
    private static boolean isFree(AgentConfig.Listen address, LogThrottle warnings) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address.host(), address.port()));
            return true;
        } catch (IOException e) {
            if (warnings.isDue()) {
                LOG.warn("Waiting to listen on health_listen '{}': {}", address, e.getMessage());
            }
            return false;
        }
    }

    /// Starts both listeners. Throws a [AgentConfigException] if a port is in use.
    public synchronized void start() {
        listeners.add(listener("peer_listen", local.peers(), true, peerRoutes));
        listeners.add(listener(
                "http_listen",
                local.http(),
                false,
                LegacyGrantRoutes.areAllowed(local) ? new LegacyGrantRoutes(publicRoutes, peerRoutes) : publicRoutes));
    }

    /// Keeps the lag in the responses of a standby current.
    public void schedule(Scheduler scheduler) {
        lag.schedule(scheduler);
    }

    private HttpListener listener(
            String setting, AgentConfig.Listen address, boolean requireClientCertificate, WebRoutes routes) {
        try {
            return HttpListener.start(
                    new InetSocketAddress(address.host(), address.port()),
                    new HttpListener.Access(tls, requireClientCertificate),
                    routes);
        } catch (IOException e) {
            throw new AgentConfigException("Cannot listen on " + setting + " '" + address + "': " + e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        listeners.forEach(HttpListener::close);
        listeners.clear();
    }
}
