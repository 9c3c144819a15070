package io.pgbaton.agent.config;

import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.RecordSigning;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the network settings: Kafka, listeners, advertised URLs and credentials. Without credentials, the agent
/// does not communicate with other hosts unless `insecure` is set.
final class NetworkSettingsReader {

    private static final String HTTP = "http_listen";
    private static final String PEERS = "peer_listen";
    private static final int MAX_PORT = 65_535;

    /// The `conninfo` keywords that a `peer_...` setting can override for connections to other nodes' servers.
    private static final List<String> PEER_KEYWORDS =
            List.of("sslmode", "sslrootcert", "sslcert", "sslkey", "sslcrl", "channel_binding");

    private final SettingsReader settings;
    private final Optional<LiveCredentials> credentials;
    private final boolean insecure;

    NetworkSettingsReader(SettingsReader settings) {
        this.settings = settings;
        this.credentials = settings.credentials();
        this.insecure = settings.bool("insecure", false);
    }

    Optional<LiveCredentials> credentials() {
        return credentials;
    }

    boolean insecure() {
        return insecure;
    }

    /// Other components would reject an agent that uses another node's credentials.
    void requireMatchingCredentials(AgentConfig.Node node) {
        credentials.map(own -> own.current().identity()).ifPresent(identity -> {
            if (!(identity instanceof Identity.Node(String _, ClusterId cluster, NodeId id))
                    || !cluster.equals(node.cluster())
                    || !id.equals(node.id())) {
                throw settings.invalid(
                        "credentials",
                        "expected the credentials of node " + node.id() + " of cluster " + node.cluster()
                                + ", but they belong to " + identity.uri());
            }
        });
    }

    AgentConfig.Network network() {
        String bootstrap = settings.required("bus", "Kafka's bootstrap servers, host:port[,host:port]");
        String brokers = Endpoints.endpoints(bootstrap)
                .orElseThrow(() -> settings.invalid(
                        "bus",
                        "expected host:port[,host:port], with IPv6 addresses in brackets and ports from 1 to 65535"));
        KafkaEndpoint kafka = new KafkaEndpoint(brokers, settings.kafkaSecurity(credentials), records());
        if (!insecure) {
            kafka.warning(SettingsReader.KAFKA).ifPresent(warning -> {
                throw new AgentConfigException(
                        settings.locationOf("bus") + warning + "; or set insecure = yes to start anyway");
            });
        }
        String url = url("advertised_url", scheme() + http());
        String host = settings.text("advertised_url")
                .map(given -> URI.create(given).getHost())
                .orElse(peers().host());
        String peerUrl = url("advertised_peer_url", scheme() + host + ":" + peers().port());
        if (!peerUrl.startsWith(scheme())) {
            throw settings.invalid(
                    "advertised_peer_url",
                    "must start with " + scheme() + ", because this agent has "
                            + (credentials.isPresent() ? "credentials" : "no credentials"));
        }
        return new AgentConfig.Network(kafka, url, peerUrl);
    }

    private String url(String name, String defaultValue) {
        String url = settings.text(name, defaultValue);
        if (!Endpoints.isUrl(url)) {
            throw settings.invalid(
                    name, "expected http://host:port, with an IPv6 address in brackets and a port from 1 to 65535");
        }
        return url;
    }

    private String scheme() {
        return credentials.isPresent() ? "https://" : "http://";
    }

    private Optional<RecordSigning> records() {
        try {
            SignatureRules rules = SignatureRules.parse(settings.text("signatures", "require"));
            return credentials.map(own -> RecordSigning.of(own, rules));
        } catch (IllegalArgumentException e) {
            throw settings.invalid("signatures", "expected off, warn or require");
        }
    }

    AgentConfig.Listen http() {
        return listen(HTTP, "127.0.0.1:8008");
    }

    AgentConfig.Listen peers() {
        AgentConfig.Listen http = http();
        int adjacentPort = http.port() < MAX_PORT ? http.port() + 1 : http.port() - 1;
        return listen(PEERS, http.host() + ":" + adjacentPort);
    }

    Optional<AgentConfig.Health> health() {
        boolean tls = settings.bool("health_tls", false);
        if (tls && credentials.isEmpty()) {
            throw settings.invalid("health_tls", "requires credentials");
        }
        Optional<AgentConfig.Listen> address = settings.text("health_listen").map(_ -> address("health_listen", ""));
        if (address.filter(health -> health.port() == http().port() || health.port() == peers().port())
                .isPresent()) {
            throw settings.invalid("health_listen", "must not use the port of http_listen or peer_listen");
        }
        return address.map(listen -> new AgentConfig.Health(listen, tls));
    }

    private AgentConfig.Listen address(String name, String defaultValue) {
        return Endpoints.endpoint(settings.text(name, defaultValue))
                .map(Endpoints.Endpoint::toListenOn)
                .map(endpoint -> new AgentConfig.Listen(endpoint.urlHost(), endpoint.port()))
                .orElseThrow(() -> settings.invalid(
                        name, "expected address:port, with an IPv6 address in brackets and a port from 1 to 65535"));
    }

    private AgentConfig.Listen listen(String name, String defaultValue) {
        AgentConfig.Listen listen = address(name, defaultValue);
        if (credentials.isEmpty() && !insecure && !listen.isLoopback()) {
            throw settings.invalid(
                    name,
                    "other hosts can reach this address, but the agent has no credentials: create them with pgbaton node enrol,"
                            + " or set insecure = yes to start anyway");
        }
        return listen;
    }

    ClusterSecret secret() {
        String secret = settings.text("cluster_secret", "");
        if (!secret.isEmpty() && secret.length() < ClusterSecret.MIN_LENGTH) {
            // Never show the value.
            throw new AgentConfigException("cluster_secret: must have at least " + ClusterSecret.MIN_LENGTH
                    + " characters and be the same on every node of the cluster");
        }
        return new ClusterSecret(secret);
    }

    /// Returns the login settings for other nodes' servers: `conninfo` with the `peer_...` overrides. With
    /// credentials and no explicit `sslmode`, it uses TLS with the fleet's certificates.
    Conninfo peerLogin(Conninfo own) {
        Conninfo login = own;
        for (String keyword : PEER_KEYWORDS) {
            Optional<String> other = settings.text("peer_" + keyword);
            login = other.isPresent() ? login.with(keyword, other.get()) : login;
        }
        if (credentials.isPresent() && login.get("sslmode").isEmpty()) {
            login = withFleetTls(login, credentials.get().directory());
        }
        if (ConninfoRules.supportsChannelBinding(
                login, settings.text("passfile").map(Path::of))) {
            login = login.with("channel_binding", login.get("channel_binding").orElse("require"));
        }
        ConninfoRules.loginProblem(login).ifPresent(problem -> {
            throw new AgentConfigException("conninfo with the peer_... settings applied: " + problem);
        });
        return login;
    }

    private static Conninfo withFleetTls(Conninfo login, CredentialsDirectory directory) {
        Map<String, String> all = new LinkedHashMap<>(login.keywords());
        all.values().removeIf(String::isEmpty);
        // A node that trusts a different CA also has its own certificates.
        if (!all.containsKey("sslrootcert")) {
            all.put("sslrootcert", directory.authorities().toString());
            all.putIfAbsent("sslcrl", directory.revoked().toString());
            all.putIfAbsent("sslcert", directory.certificate().toString());
            all.putIfAbsent("sslkey", directory.key().toString());
        }
        all.put("sslmode", "verify-full");
        all.putIfAbsent("channel_binding", "require");
        return new Conninfo(all);
    }

    /// Returns the warnings about these settings, one line each.
    List<String> warnings(AgentConfig config) {
        List<String> warnings = new ArrayList<>();
        boolean hasCredentials = credentials.isPresent();
        if (!hasCredentials && !config.local().secret().isSet() && !peers().isLoopback()) {
            warnings.add("peer_listen is reachable from the network, but neither credentials nor cluster_secret is set."
                    + " This node cannot grant the primary's lease, so a Kafka outage stops the primary. Set one of them on"
                    + " every node of the cluster.");
        }
        warnings.addAll(config.securityWarnings());
        String url = config.network().advertisedUrl();
        if (http().isAny() && settings.text("advertised_url").isEmpty()) {
            warnings.add(
                    "http_listen is a wildcard address and advertised_url is not set. Set advertised_url to the URL"
                            + " that other hosts use for this agent, such as " + scheme() + "10.0.0.11:"
                            + http().port());
        }
        if (hasCredentials && !url.startsWith(scheme())) {
            warnings.add("advertised_url is " + url + ", but this agent uses TLS. Clients cannot connect unless a proxy"
                    + " adds TLS. Change the scheme to " + scheme());
        }
        return warnings;
    }
}
