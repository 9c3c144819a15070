package io.pgbaton.agent.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.agent.tls.FleetTls;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An HTTP/1.1 server. Many slow clients cost it at most a few megabytes and do not affect other listeners.
public final class HttpListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
    private static final LogThrottle FAILURE_WARNINGS = new LogThrottle();

    /// A TLS connection can take 100 kB of the 48 MB heap.
    private static final int MAX_CONNECTIONS = 64;

    private static final int MAX_HEADER_BYTES = 8_192;
    private static final int MAX_LINE_BYTES = 4_096;
    private static final int MAX_BODY_BYTES = 4_096;

    /// A provisional view is as large as a view in Kafka.
    private static final int MAX_VIEW_BYTES = 1 << 19;
    private static final int CHUNK_BYTES = 65_536;
    private static final long SWEEP_MILLIS = 500;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    /// The previous agent releases the port shortly after the handover.
    private static final Duration BIND_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final ConnectionLimiter connections = new ConnectionLimiter(MAX_CONNECTIONS);
    private final Vertx vertx = MinimalVertx.create(connections);
    private final Access access;
    private final WebRoutes routes;
    private final HttpServer server;

    /// With `tls`, the server requests a client certificate. With `requireClientCertificate`, it rejects clients
    /// without a fleet certificate.
    public record Access(Optional<FleetTls> tls, boolean requireClientCertificate) {}

    private HttpListener(InetSocketAddress address, Access access, WebRoutes routes) throws IOException {
        this.access = access;
        this.routes = routes;
        try {
            this.server = listen(SocketAddress.inetSocketAddress(address));
        } catch (IOException e) {
            vertx.close();
            throw e;
        }
        vertx.setPeriodic(SWEEP_MILLIS, _ -> connections.closeOverdue(System.nanoTime()));
    }

    /// Starts a listener on a local address. Port 0 selects any free port.
    public static HttpListener start(InetSocketAddress address, Access access, WebRoutes routes) throws IOException {
        if (address.isUnresolved()) {
            throw new IOException("no such host");
        }
        return new HttpListener(address, access, routes);
    }

    private HttpServer listen(SocketAddress address) throws IOException {
        long deadline = System.nanoTime() + BIND_TIMEOUT.toNanos();
        while (true) {
            try {
                return ResponseStream.await(
                        vertx.createHttpServer(options())
                                .requestHandler(this::accept)
                                .exceptionHandler(_ -> {})
                                .listen(address),
                        START_TIMEOUT);
            } catch (BindException e) {
                if (System.nanoTime() - deadline >= 0) {
                    throw e;
                }
                Pause.millis(20);
            }
        }
    }

    private HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxInitialLineLength(MAX_LINE_BYTES)
                .setHttp2ClearTextEnabled(false)
                .setUseAlpn(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        access.tls()
                .ifPresent(tls -> options.setSsl(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(tls.keys()))
                        .setSslEngineOptions(new DirectSslEngineOptions(
                                tls.context(),
                                access.requireClientCertificate() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL)));
        return options;
    }

    public int port() {
        return server.actualPort();
    }

    private void accept(HttpServerRequest request) {
        connections.onRequest(channelOf(request));
        if (!request.method().equals(HttpMethod.POST)) {
            dispatch(request, "");
            return;
        }
        Buffer body = Buffer.buffer();
        request.handler(chunk -> {
            if (body.length() <= bodyLimit(request)) {
                body.appendBuffer(chunk);
            }
        });
        request.endHandler(_ -> {
            if (body.length() > bodyLimit(request)) {
                send(
                        request,
                        WebResponse.text(413, "the request body must not exceed " + bodyLimit(request) + " bytes\n"));
            } else {
                dispatch(request, body.toString(StandardCharsets.UTF_8));
            }
        });
    }

    private void dispatch(HttpServerRequest request, String body) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
        WebRequest webRequest = new WebRequest(
                request.method().name(),
                String.valueOf(request.path()),
                Objects.requireNonNullElse(request.query(), ""),
                headers,
                body,
                access.tls().flatMap(tls -> tls.identity(request.sslSession())));
        if (routes.mayBlock(webRequest)) {
            Thread.ofVirtual().name("http").start(() -> send(request, handle(webRequest)));
        } else {
            send(request, handle(webRequest));
        }
    }

    private WebResponse handle(WebRequest webRequest) {
        try {
            return routes.handle(webRequest);
        } catch (IOException | RuntimeException e) {
            if (FAILURE_WARNINGS.isDue()) {
                LOG.warn("Failed to handle {} {}: {}", webRequest.method(), webRequest.path(), e.toString());
            }
            return WebResponse.text(500, "internal server error\n");
        }
    }

    private void send(HttpServerRequest request, WebResponse reply) {
        Channel channel = channelOf(request);
        HttpServerResponse response = request.response();
        try {
            response.setStatusCode(reply.status());
            reply.headers().forEach(response::putHeader);
            boolean withoutBody = !request.method().equals(HttpMethod.GET)
                    && !request.method().equals(HttpMethod.POST);
            switch (reply.body()) {
                case WebResponse.Body _ when withoutBody -> response.end();
                case WebResponse.Buffered(Buffer bytes) -> response.end(bytes);
                case WebResponse.Streamed(long length, WebResponse.Source source) -> {
                    response.putHeader("Content-Length", Long.toString(length));
                    OutputStream chunks = new ResponseStream(response, () -> connections.onRequest(channel));
                    BufferedOutputStream out = new BufferedOutputStream(chunks, CHUNK_BYTES);
                    source.writeTo(out);
                    out.flush();
                    response.end();
                }
            }
            connections.onResponse(channel);
        } catch (IOException | IllegalStateException e) {
            // Closing the connection tells the client that the response is incomplete.
            var _ = channel.close();
        }
    }

    private static Channel channelOf(HttpServerRequest request) {
        return ((ConnectionBase) request.connection()).channel();
    }

    /// Stops the listener. The port is released shortly afterwards.
    @Override
    public void close() {
        try {
            ResponseStream.await(server.close(), CLOSE_TIMEOUT);
        } catch (IOException e) {
            LOG.debug("Failed to close the listener on port {}: {}", port(), e.getMessage());
        }
        vertx.close();
    }

    private int bodyLimit(HttpServerRequest request) {
        return routes instanceof PeerRoutes && TermMessage.PATH.equals(request.path())
                ? MAX_VIEW_BYTES
                : MAX_BODY_BYTES;
    }
}
