package io.pgbaton.agent.http;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The agent's two HTTP listeners: one for load balancers and users, and one for the other agents of the cluster,
/// so that load on the first cannot delay them. Most responses come from cached state, and a request that blocks
/// does not delay other requests.
public final class AgentHttp implements AutoCloseable {

    private final AgentConfig.Local local;
    private final Optional<FleetTls> tls;
    private final WebRoutes publicRoutes;
    private final WebRoutes peerRoutes;
    private final Optional<Runnable> healthListener;
    private final List<HttpListener> listeners = new ArrayList<>();

    /// The data sources of the endpoints.
    public record Sources(
            Supplier<AgentNodeStatus> nodeStatus,
            Supplier<AgentKafka.Statistics> kafkaMetrics,
            DataDirectory directory,
            LeaseState leases,
            Reachability reachability,
            Predicate<Term> votesFor,
            Optional<Function<TermMessage.Request, TermMessage.Response>> consent,
            Map<String, PeerQuery.Handler> queries) {

        /// For a witness, which takes no part in provisional terms.
        public Sources(
                Supplier<AgentNodeStatus> nodeStatus,
                Supplier<AgentKafka.Statistics> kafkaMetrics,
                DataDirectory directory,
                LeaseState leases,
                Reachability reachability,
                Predicate<Term> votesFor) {
            this(nodeStatus, kafkaMetrics, directory, leases, reachability, votesFor, Optional.empty(), Map.of());
        }
    }

    public AgentHttp(AgentConfig config, Optional<FleetTls> tls, Sources sources) {
        this.local = config.local();
        this.tls = tls;
        this.publicRoutes = new PublicRoutes(
                sources, tls.isEmpty() || local.insecure() || local.http().isLoopback(), local.dialects());
        this.peerRoutes = new PeerRoutes(config, sources);
        this.healthListener = local.health()
                .map(health -> new HealthListener(
                        health.address(),
                        tls.filter(_ -> health.tls()),
                        new PublicRoutes(sources, false, local.dialects())));
    }

    /// Returns the task that serves `health_listen` until it is interrupted.
    public Optional<Runnable> healthListener() {
        return healthListener;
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
