package io.pgbaton.fleet.bench;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Accepts and counts HTTP requests. Parses as little as possible, so that the benchmark measures the sender.
final class PostCounter implements AutoCloseable {

    private static final byte[] RESPONSE = "HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String LENGTH = "content-length:";
    private static final int BUFFER = 1 << 14;

    private final ServerSocket server;
    private long posts;
    private long awaited;

    PostCounter() {
        try {
            server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().name("post-counter").daemon().start(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort() + "/";
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                client.setTcpNoDelay(true);
                Thread.ofPlatform().name("post-counter-caller").daemon().start(() -> serve(client));
            } catch (IOException e) {
                // The server was closed, or the client disconnected immediately.
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream(), BUFFER);
            StringBuilder line = new StringBuilder();
            for (long length = 0; readLine(in, line); ) {
                if (line.isEmpty()) {
                    in.skipNBytes(length);
                    length = 0;
                    client.getOutputStream().write(RESPONSE);
                    count();
                } else if (line.length() > LENGTH.length()
                        && line.substring(0, LENGTH.length()).equalsIgnoreCase(LENGTH)) {
                    length = Long.parseLong(line.substring(LENGTH.length()).strip());
                }
            }
        } catch (IOException e) {
            // The client disconnected.
        }
    }

    /// Returns false at the end of the stream.
    private static boolean readLine(InputStream in, StringBuilder line) throws IOException {
        line.setLength(0);
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == '\n') {
                return true;
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return false;
    }

    private synchronized void count() {
        // Notify only at the target count. The bare loop has no waiter, so notifying on each request would favor
        // it.
        if (++posts == awaited) {
            notifyAll();
        }
    }

    synchronized long posts() {
        return posts;
    }

    /// Waits for `expected` requests in total. Returns false on timeout.
    synchronized boolean await(long expected, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        awaited = expected;
        while (posts < expected && System.nanoTime() < end) {
            wait(100);
        }
        return posts >= expected;
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
