package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// Sends each request to the first address of a service that responds without a server error.
///
/// It uses `HttpURLConnection` because `java.net.http.HttpClient` starts its own threads and TLS context, which
/// would dominate the CLI's startup time.
final class ServiceClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_PAGES = 1_000;
    private static final int CHUNK = 16 * 1024;

    private static final int UNAUTHORIZED = 401;

    private static final String WARNING = "Pgbaton-Warning";

    private final Set<String> warnings = new LinkedHashSet<>();
    private final ServiceAddresses addresses;
    private final ServiceLogin login;

    ServiceClient(ServiceAddresses addresses, ServiceLogin login) {
        this.addresses = addresses;
        this.login = login;
    }

    /// `edition` is the `If-Match` value, or empty for none.
    private record ApiRequest(
            String method, String path, @Nullable Object record, String edition) {}

    ServiceResponse get(String path) {
        return sendToFirstAvailable(new ApiRequest("GET", path, null, ""));
    }

    /// Returns the response's body, or fails with the service's error message.
    <T> T get(String path, Class<T> type) {
        return get(path).orThrow().as(type);
    }

    /// Returns empty if the resource does not exist.
    <T> Optional<T> find(String path, Class<T> type) {
        ServiceResponse response = get(path);
        return response.status() == 404
                ? Optional.empty()
                : Optional.of(response.orThrow().as(type));
    }

    /// Fetches pages until the limit is reached.
    <T> PartialList<T> pages(String first, int most, Class<T> type) {
        List<T> all = new ArrayList<>();
        List<PartialList.Unreadable> unreadable = new ArrayList<>();
        Optional<String> next = Optional.of(first);
        for (int page = 0; next.isPresent() && all.size() < most && page < MAX_PAGES; page++) {
            ServiceResponse response = get(next.get()).orThrow();
            PartialList<T> read = response.each(type);
            all.addAll(read.all());
            unreadable.addAll(read.unreadable());
            next = response.nextPage();
        }
        return new PartialList<>(all.subList(0, Math.min(most, all.size())), unreadable);
    }

    /// The record carries an ID, so retrying at a second address is idempotent.
    ServiceResponse post(String path, Object record) {
        return sendToFirstAvailable(new ApiRequest("POST", path, record, ""));
    }

    <T> T post(String path, Object record, Class<T> type) {
        return post(path, record).orThrow().as(type);
    }

    /// Replaces the resource unless it has changed since this `edition`.
    ServiceResponse put(String path, Object record, String edition) {
        return sendToFirstAvailable(new ApiRequest("PUT", path, record, edition));
    }

    /// Deletes the resource unless it has changed since this `edition`.
    ServiceResponse delete(String path, String edition) {
        return sendToFirstAvailable(new ApiRequest("DELETE", path, null, edition));
    }

    /// Fails unless the service passes its readiness check.
    void requireReady() {
        get("/q/health/ready").orThrow();
    }

    /// Returns the security warnings that the service has sent so far.
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private ServiceResponse sendToFirstAvailable(ApiRequest request) {
        List<String> failures = new ArrayList<>();
        for (URI address : addresses.all()) {
            try {
                ServiceResponse response = send(address, request);
                if (response.status() == UNAUTHORIZED) {
                    throw login.unauthorized(addresses.service(), address, response.error());
                }
                if (!response.isServerError()) {
                    return response;
                }
                failures.add(address + " (" + response.error() + ")");
            } catch (IOException e) {
                failures.add(address + " (" + describe(e) + ")");
            }
        }
        throw new CommandFailed(
                ExitCode.CONNECTION,
                "no response from the " + addresses.service() + " service at " + String.join(", ", failures)
                        + ": start it, or specify its address with " + addresses.option());
    }

    private ServiceResponse send(URI address, ApiRequest request) throws IOException {
        byte @Nullable [] sent = request.record() == null ? null : JsonCodec.write(request.record());
        String base = address.toString();
        URI target = URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + request.path());
        HttpURLConnection http = (HttpURLConnection) target.toURL().openConnection();
        http.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        http.setReadTimeout((int) READ_TIMEOUT.toMillis());
        http.setInstanceFollowRedirects(false);
        http.setRequestMethod(request.method());
        try {
            login.authenticate(http, address);
            if (!request.edition().isEmpty()) {
                http.setRequestProperty("If-Match", request.edition());
            }
            if (!request.method().equals("GET")) {
                http.setRequestProperty("Content-Type", "application/json");
            }
            if (sent != null) {
                http.setDoOutput(true);
                http.setFixedLengthStreamingMode(sent.length);
                try (OutputStream body = http.getOutputStream()) {
                    body.write(sent);
                }
            }
            int status = http.getResponseCode();
            http.getHeaderFields().forEach((name, values) -> {
                if (WARNING.equalsIgnoreCase(name)) {
                    values.stream().map(PrintableText::of).forEach(warnings::add);
                }
            });
            return new ServiceResponse(status, bodyOf(http), target.toString(), http.getHeaderField("Link"));
        } catch (IOException e) {
            // After a success, the connection stays open for the next request.
            http.disconnect();
            throw e;
        }
    }

    private static byte[] bodyOf(HttpURLConnection http) throws IOException {
        long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        try (InputStream body = http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream()) {
            byte[] chunk = new byte[CHUNK];
            for (int length = 0; body != null && length >= 0; length = body.read(chunk)) {
                read.write(chunk, 0, length);
                if (System.nanoTime() > deadline) {
                    throw new SocketTimeoutException("timed out reading the response");
                }
            }
        }
        return read.toByteArray();
    }

    private static String describe(IOException e) {
        return switch (e) {
            case SocketTimeoutException _ -> "timed out";
            case UnknownHostException _ -> "unknown host";
            case ConnectException _ -> "connection refused";
            case SSLHandshakeException _ ->
                "its certificate is not trusted; check that --credentials belongs to this fleet: " + e.getMessage();
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        };
    }
}
