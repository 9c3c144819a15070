package io.pgbaton.agent.config;

import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.SignedRecords;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The part of an agent's configuration that is about others on the network: who they are, where they meet this
/// agent, and how it proves itself to them. Without a proof it meets nobody from another host, unless it is
/// told to.
final class NetworkSettingsReader {

    private static final String HTTP = "http_listen";
    private static final String PEERS = "peer_listen";
    private static final int HIGHEST_PORT = 65_535;

    /// Of a login at another node's server, what `peer_...` may say otherwise than `conninfo`.
    private static final List<String> AT_PEERS =
            List.of("sslmode", "sslrootcert", "sslcert", "sslkey", "sslcrl", "channel_binding");

    private final SettingsReader settings;
    private final Optional<LiveCredentials> credentials;
    private final boolean insecure;

    NetworkSettingsReader(SettingsReader settings) {
        this.settings = settings;
        this.credentials = settings.credentials();
        this.insecure = settings.yesNo("insecure", false);
    }

    Optional<LiveCredentials> credentials() {
        return credentials;
    }

    boolean insecure() {
        return insecure;
    }

    /// With those of another node it would be heard by nobody.
    void requireOwn(AgentConfig.Node node) {
        credentials.map(own -> own.current().identity()).ifPresent(identity -> {
            if (!(identity instanceof Identity.Node(String _, ClusterId cluster, NodeId id))
                    || !cluster.equals(node.cluster())
                    || !id.equals(node.id())) {
                throw settings.wrong(
                        "credentials",
                        "those of node " + node.id() + " of cluster " + node.cluster() + ", and they are of "
                                + identity.uri());
            }
        });
    }

    AgentConfig.Bus bus() {
        String bootstrap = settings.required("bus", "Kafka's bootstrap servers, host:port[,host:port]");
        String brokers = Endpoints.endpoints(bootstrap)
                .orElseThrow(() -> settings.wrong(
                        "bus", "host:port[,host:port], an IPv6 address in brackets, ports from 1 to 65535"));
        BusAddress kafka = new BusAddress(brokers, settings.kafkaSecurity(credentials), records());
        if (!insecure) {
            kafka.warning(SettingsReader.KAFKA).ifPresent(warning -> {
                throw new ConfigProblem(settings.place("bus") + warning + "; insecure = yes starts without");
            });
        }
        String url = url("advertised_url", scheme() + http());
        String host = settings.text("advertised_url")
                .map(given -> URI.create(given).getHost())
                .orElse(peers().host());
        String peerUrl = url("advertised_peer_url", scheme() + host + ":" + peers().port());
        if (!peerUrl.startsWith(scheme())) {
            throw settings.wrong(
                    "advertised_peer_url",
                    "it has to begin with " + scheme() + ", since this agent has "
                            + (credentials.isPresent() ? "credentials" : "none"));
        }
        return new AgentConfig.Bus(kafka, url, peerUrl);
    }

    private String url(String name, String otherwise) {
        String url = settings.text(name, otherwise);
        if (!Endpoints.isUrl(url)) {
            throw settings.wrong(name, "http://host:port, an IPv6 address in brackets, a port from 1 to 65535");
        }
        return url;
    }

    private String scheme() {
        return credentials.isPresent() ? "https://" : "http://";
    }

    private Optional<SignedRecords> records() {
        try {
            SignatureRules rules = SignatureRules.parse(settings.text("signatures", "require"));
            return credentials.map(own -> SignedRecords.of(own, rules));
        } catch (IllegalArgumentException e) {
            throw settings.wrong("signatures", "off, warn or require");
        }
    }

    AgentConfig.Listen http() {
        return listen(HTTP, "127.0.0.1:8008");
    }

    AgentConfig.Listen peers() {
        AgentConfig.Listen http = http();
        int beside = http.port() < HIGHEST_PORT ? http.port() + 1 : http.port() - 1;
        return listen(PEERS, http.host() + ":" + beside);
    }

    private AgentConfig.Listen listen(String name, String otherwise) {
        AgentConfig.Listen listen = Endpoints.endpoint(settings.text(name, otherwise))
                .map(Endpoints.Endpoint::toListenOn)
                .map(place -> new AgentConfig.Listen(place.written(), place.port()))
                .orElseThrow(() ->
                        settings.wrong(name, "address:port, an IPv6 address in brackets, a port from 1 to 65535"));
        if (credentials.isEmpty() && !insecure && !listen.isLoopback()) {
            throw settings.wrong(
                    name,
                    "other hosts reach this agent there, and it has no credentials: pgbaton node enrol makes them;"
                            + " insecure = yes starts without");
        }
        return listen;
    }

    ClusterSecret secret() {
        String secret = settings.text("cluster_secret", "");
        if (!secret.isEmpty() && secret.length() < ClusterSecret.SHORTEST) {
            // its text is never shown
            throw new ConfigProblem("cluster_secret: at least " + ClusterSecret.SHORTEST
                    + " characters, the same on every node of the cluster");
        }
        return new ClusterSecret(secret);
    }

    /// How this node logs in at the others' servers: as at its own, but for what `peer_...` says. With
    /// credentials it does so by TLS with the fleet's certificates, unless something else is said of TLS.
    Conninfo atPeers(Conninfo own) {
        Conninfo login = own;
        for (String keyword : AT_PEERS) {
            Optional<String> other = settings.text("peer_" + keyword);
            login = other.isPresent() ? login.with(keyword, other.get()) : login;
        }
        if (credentials.isPresent() && login.get("sslmode").isEmpty()) {
            login = inFleet(login, credentials.get().folder());
        }
        if (ConninfoRules.provesAPasswordInTls(login, settings.text("passfile").map(Path::of))) {
            login = login.with("channel_binding", login.get("channel_binding").orElse("require"));
        }
        ConninfoRules.ofLogin(login).ifPresent(problem -> {
            throw new ConfigProblem("conninfo with peer_...: " + problem);
        });
        return login;
    }

    private static Conninfo inFleet(Conninfo login, CredentialsFolder folder) {
        Map<String, String> all = new LinkedHashMap<>(login.keywords());
        all.values().removeIf(String::isEmpty);
        // who trusts another authority has certificates of his own
        if (!all.containsKey("sslrootcert")) {
            all.put("sslrootcert", folder.authorities().toString());
            all.putIfAbsent("sslcrl", folder.revoked().toString());
            all.putIfAbsent("sslcert", folder.certificate().toString());
            all.putIfAbsent("sslkey", folder.key().toString());
        }
        all.put("sslmode", "verify-full");
        all.putIfAbsent("channel_binding", "require");
        return new Conninfo(all);
    }

    /// What is odd about it, one line each.
    List<String> warnings(AgentConfig config) {
        List<String> warnings = new ArrayList<>();
        boolean certified = credentials.isPresent();
        if (!certified && !config.local().secret().isSet() && !peers().isLoopback()) {
            warnings.add("neither credentials nor cluster_secret is set and peer_listen is on the network: this node"
                    + " grants no primary its lease, so an outage of Kafka stops the primary; set them on every node of"
                    + " the cluster");
        }
        warnings.addAll(config.dangers());
        String url = config.bus().advertisedUrl();
        if (http().isAny() && settings.text("advertised_url").isEmpty()) {
            warnings.add("http_listen is every address of this host and advertised_url is not set: set it to the one by"
                    + " which others reach this agent, such as " + scheme() + "10.0.0.11:"
                    + http().port());
        }
        if (certified && !url.startsWith(scheme())) {
            warnings.add("advertised_url is " + url + ", and this agent speaks TLS there: nobody reaches it unless"
                    + " something before it does so too; write " + scheme());
        }
        return warnings;
    }
}
