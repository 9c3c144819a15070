package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.ConfigProblem;
import io.pgbaton.agent.kafka.AgentBus;
import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.agent.web.Listener;
import io.pgbaton.agent.web.WebSite;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The agent's two HTTP listeners: one for load balancers and users, and one for the other agents of the cluster,
/// so that load on the first cannot delay them. Most responses come from cached state, and a request that blocks
/// does not delay other requests.
public final class AgentHttp implements AutoCloseable {

    private final AgentConfig.Local local;
    private final Optional<FleetTls> tls;
    private final WebSite front;
    private final WebSite peers;
    private final List<Listener> listeners = new ArrayList<>();

    /// The data sources of the endpoints.
    public record Sources(
            Supplier<NodePage> page,
            Supplier<AgentBus.Numbers> numbers,
            DataDirectory directory,
            LeaseState leases,
            Reachability reachability,
            Predicate<Term> votesFor) {}

    public AgentHttp(AgentConfig config, Optional<FleetTls> tls, Sources sources) {
        this.local = config.local();
        this.tls = tls;
        this.front = new FrontPages(
                sources, tls.isEmpty() || local.insecure() || local.http().isLoopback(), local.dialects());
        this.peers = new PeerPages(config, sources);
    }

    /// Starts both listeners. Throws a [ConfigProblem] if a port is in use.
    public synchronized void start() {
        listeners.add(listener("peer_listen", local.peers(), true, peers));
        listeners.add(listener("http_listen", local.http(), false, front));
    }

    private Listener listener(String setting, AgentConfig.Listen place, boolean proven, WebSite site) {
        try {
            return Listener.start(
                    new InetSocketAddress(place.host(), place.port()), new Listener.Access(tls, proven), site);
        } catch (IOException e) {
            throw new ConfigProblem("Cannot listen on " + setting + " '" + place + "': " + e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        listeners.forEach(Listener::close);
        listeners.clear();
    }
}
