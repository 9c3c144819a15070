package io.pgbaton.fleet.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Calls a service's REST API as the fleet's administrator and maps JSON to the contract records.
final class JsonHttpClient {

    private static final ObjectMapper JSON = JsonCodec.mapper();
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient client;
    private final String base;
    private final Optional<String> bearer;

    JsonHttpClient(String base, OperatorLogin login) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(2));
        login.tls().ifPresent(builder::sslContext);
        this.client = builder.build();
        this.base = base;
        this.bearer = login.bearer();
    }

    boolean respondsOk(String path) {
        try {
            return send(request(path).GET()).statusCode() == 200;
        } catch (FleetException e) {
            return false;
        }
    }

    String text(String path) {
        return successBody(path, send(request(path).GET()));
    }

    <T> T get(String path, Class<T> type) {
        return read(successBody(path, send(request(path).GET())), body -> JSON.readValue(body, type));
    }

    <T> List<T> list(String path, Class<T> element) {
        JavaType type = JSON.getTypeFactory().constructCollectionType(List.class, element);
        return read(successBody(path, send(request(path).GET())), body -> JSON.readValue(body, type));
    }

    <T> T post(String path, Object body, Class<T> type) {
        HttpRequest.Builder request = request(path)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(JsonCodec.write(body)));
        return read(successBody(path, send(request)), answer -> JSON.readValue(answer, type));
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + path)).timeout(REQUEST_TIMEOUT);
        bearer.ifPresent(token -> request.header("authorization", token));
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new FleetException(base + " did not respond: " + reasonOf(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    private static String reasonOf(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private String successBody(String path, HttpResponse<String> response) {
        if (response.statusCode() / 100 != 2) {
            throw new FleetException(
                    base + path + " returned status " + response.statusCode() + ": " + errorIn(response.body()));
        }
        return response.body();
    }

    /// Services return errors as `{"error": "one line"}`.
    private static String errorIn(String body) {
        try {
            JsonNode error = JSON.readTree(body).path("error");
            return error.isTextual() ? error.asText() : body.strip();
        } catch (JsonProcessingException e) {
            return body.strip();
        }
    }

    private interface Parser<T> {
        T parse(String body) throws JsonProcessingException;
    }

    private <T> T read(String body, Parser<T> parser) {
        try {
            return parser.parse(body);
        } catch (JsonProcessingException e) {
            throw new FleetException(base + " returned an unexpected response: " + e.getOriginalMessage(), e);
        }
    }
}
