package io.pgbaton.agent.peer;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;

/// HTTP client for other agents. With TLS, it verifies that the peer is the intended node. Calls block, which is
/// cheap on virtual threads; `HttpURLConnection` needs the least memory of the JDK's clients.
public record PeerHttp(AgentConfig config, Optional<FleetTls> tls) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /// About ten times the size of a view with 100 nodes.
    private static final int MAX_RESPONSE_BYTES = 1_000_000;

    private static final Set<String> SCHEMES = Set.of("http", "https");

    /// A URL on one node's agent.
    public record Endpoint(NodeId node, URI uri) {}

    public record Response(int status, String body, Optional<String> signature) {

        public <T> JsonCodec.Read<T> as(Class<T> type) {
            return JsonCodec.read(body.getBytes(StandardCharsets.UTF_8), type);
        }
    }

    /// The peer runs an earlier release.
    public static final class UnsupportedRequestException extends IOException {
        private static final long serialVersionUID = 1L;

        UnsupportedRequestException() {
            super("its agent is too old for this request (HTTP status 405)");
        }
    }

    AgentConfig.Node self() {
        return config.node();
    }

    /// Returns an endpoint at this agent's advertised address.
    Endpoint advertisedEndpoint(String path) {
        return new Endpoint(config.node().id(), URI.create(config.network().advertisedPeerUrl() + path));
    }

    /// Returns an endpoint at this agent's listen address.
    public Endpoint localEndpoint(String path) {
        String scheme = tls.isPresent() ? "https" : "http";
        return new Endpoint(
                config.node().id(), URI.create(scheme + "://" + config.local().peers() + path));
    }

    /// Returns an endpoint on a member's agent, or empty if the member advertises an invalid address.
    static Optional<Endpoint> endpoint(ClusterView.Member member, String path) {
        try {
            return Optional.of(URI.create(member.profile().address().forPeers() + path))
                    .filter(uri -> uri.getHost() != null && SCHEMES.contains(uri.getScheme()))
                    .map(uri -> new Endpoint(member.node(), uri));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Sends a GET after testing a new TCP connection, because a pooled connection does not prove reachability.
    Response get(Endpoint endpoint, Duration readTimeout) throws IOException {
        HttpURLConnection http = open(endpoint, CONNECT_TIMEOUT, readTimeout);
        URL url = http.getURL();
        int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(url.getHost(), port), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        }
        http.setRequestProperty("Connection", "close");
        try {
            return readResponse(http);
        } finally {
            http.disconnect();
        }
    }

    /// Sends a GET on a pooled connection if one is free, to avoid a handshake per request.
    Response getPooled(Endpoint endpoint, Duration timeout) throws IOException {
        return readResponse(open(endpoint, timeout, timeout));
    }

    /// Sends a POST like [#getPooled], without retries.
    Response post(Endpoint endpoint, Duration timeout, String body, Optional<String> signature) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        HttpURLConnection http = open(endpoint, timeout, timeout);
        http.setRequestMethod("POST");
        http.setDoOutput(true);
        http.setFixedLengthStreamingMode(bytes.length);
        http.setRequestProperty("Content-Type", "application/json");
        signature.ifPresent(value -> http.setRequestProperty(GrantMessage.SIGNATURE, value));
        try (OutputStream out = http.getOutputStream()) {
            out.write(bytes);
        }
        return readResponse(http);
    }

    /// Posts `message` to a member's agent and returns the authenticated response. The signature of the response covers
    /// the request, which must therefore contain a nonce.
    public <T> T exchange(ClusterView.Member member, String path, Object message, Class<T> type, Duration timeout)
            throws IOException {
        Endpoint endpoint = endpoint(member, path)
                .orElseThrow(() -> new IOException("the view has no valid address for its agent"));
        String body = new String(JsonCodec.write(message), StandardCharsets.UTF_8);
        ClusterSecret secret = config.local().secret();
        Response response =
                post(endpoint, timeout, body, secret.isSet() ? Optional.of(secret.sign(path, body)) : Optional.empty());
        if (response.status() == 405) {
            throw new UnsupportedRequestException();
        }
        if (response.status() != 200) {
            throw new IOException("HTTP status " + response.status() + ": " + response.body());
        }
        if (secret.isSet()
                && response.signature()
                        .filter(signature -> secret.verifies(signature, path, body, response.body()))
                        .isEmpty()) {
            throw new IOException("the response is not signed with this cluster's cluster_secret");
        }
        if (response.as(type) instanceof JsonCodec.Known<T>(T value)) {
            return value;
        }
        throw new IOException("the response is malformed");
    }

    /// Prepares a connection without sending anything. If credentials are configured, plain HTTP is allowed only
    /// with `cluster_secret`, because a forged grant would let a primary continue without its standby's consent.
    public HttpURLConnection open(Endpoint endpoint, Duration connectTimeout, Duration readTimeout) throws IOException {
        HttpURLConnection http = (HttpURLConnection) endpoint.uri().toURL().openConnection();
        if (http instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(
                    tls.orElseThrow(() -> new IOException("the peer uses TLS, but this agent has no credentials"))
                            .socketFactoryFor(endpoint.node()));
            // The handshake verifies the node identity, so the host name is irrelevant.
            secured.setHostnameVerifier((_, _) -> true);
        } else if (tls.isPresent() && !config.local().secret().isSet()) {
            throw new IOException(
                    "the peer does not use TLS and cannot be authenticated; configure credentials on that node");
        }
        http.setConnectTimeout(Math.toIntExact(connectTimeout.toMillis()));
        http.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
        http.setInstanceFollowRedirects(false);
        http.setUseCaches(false);
        return http;
    }

    private static Response readResponse(HttpURLConnection http) throws IOException {
        int status = http.getResponseCode();
        try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
            byte[] read = body == null ? new byte[0] : body.readNBytes(MAX_RESPONSE_BYTES);
            return new Response(
                    status,
                    new String(read, StandardCharsets.UTF_8),
                    Optional.ofNullable(http.getHeaderField(GrantMessage.SIGNATURE)));
        }
    }

    public static String describe(IOException e) {
        return switch (e) {
            case SocketTimeoutException _ -> "timed out";
            case UnknownHostException _ -> "unknown host";
            case ConnectException _ -> "connection refused";
            default -> ErrorLine.of(e);
        };
    }
}
