package io.pgbaton.agent.web;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.pgbaton.agent.concurrent.EveryMinute;
import io.pgbaton.agent.concurrent.Pause;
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
public final class Listener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final EveryMinute FAILURE = new EveryMinute();

    /// A TLS connection can take 100 kB of the 48 MB heap.
    private static final int MOST_CONNECTIONS = 64;

    private static final int MOST_HEADER_BYTES = 8_192;
    private static final int MOST_LINE_BYTES = 4_096;
    private static final int MOST_BODY_BYTES = 4_096;
    private static final int PART_BYTES = 65_536;
    private static final long LOOK_MILLIS = 500;

    private static final Duration TO_START = Duration.ofSeconds(30);
    /// The previous agent releases the port shortly after the handover.
    private static final Duration TO_BE_FREE = Duration.ofSeconds(2);
    private static final Duration TO_CLOSE = Duration.ofSeconds(1);

    private final OpenConnections connections = new OpenConnections(MOST_CONNECTIONS);
    private final Vertx vertx = FrugalVertx.with(connections);
    private final Access access;
    private final WebSite site;
    private final HttpServer server;

    /// With `tls`, the server requests a client certificate. With `requireClientCertificate`, it rejects clients
    /// without a fleet certificate.
    public record Access(Optional<FleetTls> tls, boolean proven) {}

    private Listener(InetSocketAddress place, Access access, WebSite site) throws IOException {
        this.access = access;
        this.site = site;
        try {
            this.server = listening(SocketAddress.inetSocketAddress(place));
        } catch (IOException e) {
            vertx.close();
            throw e;
        }
        vertx.setPeriodic(LOOK_MILLIS, _ -> connections.closeOverdue(System.nanoTime()));
    }

    /// Starts a listener on a local address. Port 0 selects any free port.
    public static Listener start(InetSocketAddress place, Access access, WebSite site) throws IOException {
        if (place.isUnresolved()) {
            throw new IOException("no such host");
        }
        return new Listener(place, access, site);
    }

    private HttpServer listening(SocketAddress place) throws IOException {
        long end = System.nanoTime() + TO_BE_FREE.toNanos();
        while (true) {
            try {
                return AnswerStream.await(
                        vertx.createHttpServer(options())
                                .requestHandler(this::take)
                                .exceptionHandler(_ -> {})
                                .listen(place),
                        TO_START);
            } catch (BindException e) {
                if (System.nanoTime() - end >= 0) {
                    throw e;
                }
                Pause.millis(20);
            }
        }
    }

    private HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxHeaderSize(MOST_HEADER_BYTES)
                .setMaxInitialLineLength(MOST_LINE_BYTES)
                .setHttp2ClearTextEnabled(false)
                .setUseAlpn(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        access.tls()
                .ifPresent(tls -> options.setSsl(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(tls.keys()))
                        .setSslEngineOptions(new DirectSslEngineOptions(
                                tls.context(), access.proven() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL)));
        return options;
    }

    public int port() {
        return server.actualPort();
    }

    private void take(HttpServerRequest request) {
        connections.asked(channelOf(request));
        if (!request.method().equals(HttpMethod.POST)) {
            answer(request, "");
            return;
        }
        Buffer body = Buffer.buffer();
        request.handler(part -> {
            if (body.length() <= MOST_BODY_BYTES) {
                body.appendBuffer(part);
            }
        });
        request.endHandler(_ -> {
            if (body.length() > MOST_BODY_BYTES) {
                send(request, WebAnswer.text(413, "the request body must not exceed " + MOST_BODY_BYTES + " bytes\n"));
            } else {
                answer(request, body.toString(StandardCharsets.UTF_8));
            }
        });
    }

    private void answer(HttpServerRequest request, String body) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
        WebRequest asked = new WebRequest(
                request.method().name(),
                String.valueOf(request.path()),
                Objects.requireNonNullElse(request.query(), ""),
                headers,
                body,
                access.tls().flatMap(tls -> tls.identity(request.sslSession())));
        if (site.waits(asked)) {
            Thread.ofVirtual().name("http").start(() -> send(request, answered(asked)));
        } else {
            send(request, answered(asked));
        }
    }

    private WebAnswer answered(WebRequest asked) {
        try {
            return site.answer(asked);
        } catch (IOException | RuntimeException e) {
            if (FAILURE.isDue()) {
                LOG.warn("Failed to handle {} {}: {}", asked.method(), asked.path(), e.toString());
            }
            return WebAnswer.text(500, "internal server error\n");
        }
    }

    private void send(HttpServerRequest request, WebAnswer answer) {
        Channel channel = channelOf(request);
        HttpServerResponse response = request.response();
        try {
            response.setStatusCode(answer.status());
            answer.headers().forEach(response::putHeader);
            boolean alone = !request.method().equals(HttpMethod.GET)
                    && !request.method().equals(HttpMethod.POST);
            switch (answer.body()) {
                case WebAnswer.Body _ when alone -> response.end();
                case WebAnswer.Whole(Buffer bytes) -> response.end(bytes);
                case WebAnswer.Streamed(long length, WebAnswer.Source source) -> {
                    response.putHeader("Content-Length", Long.toString(length));
                    OutputStream parts = new AnswerStream(response, () -> connections.asked(channel));
                    BufferedOutputStream out = new BufferedOutputStream(parts, PART_BYTES);
                    source.writeTo(out);
                    out.flush();
                    response.end();
                }
            }
            connections.answered(channel);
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
            AnswerStream.await(server.close(), TO_CLOSE);
        } catch (IOException e) {
            LOG.debug("Failed to close the listener on port {}: {}", port(), e.getMessage());
        }
        vertx.close();
    }
}
