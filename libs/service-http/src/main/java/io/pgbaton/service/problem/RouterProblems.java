package io.pgbaton.service.problem;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Sends problem responses for requests that reach no resource, such as an unknown or malformed path or an
/// oversized body. Quarkus logs and handles server errors.
@ApplicationScoped
class RouterProblems {

    private static final int FIRST_CLIENT_ERROR = 400;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int NOT_FOUND = 404;

    void register(@Observes Router router) {
        router.route().order(Integer.MIN_VALUE).failureHandler(RouterProblems::fail);
        router.route().order(Integer.MAX_VALUE).handler(exchange -> respond(exchange, NOT_FOUND));
    }

    private static void fail(RoutingContext exchange) {
        int status = exchange.statusCode();
        boolean isClientError =
                status >= FIRST_CLIENT_ERROR && status < FIRST_SERVER_ERROR && status != 401 && status != 403;
        if (isClientError && !exchange.response().headWritten()) {
            respond(exchange, status);
        } else {
            exchange.next();
        }
    }

    private static void respond(RoutingContext exchange, int status) {
        String detail = ProblemFilter.defaultDetail(
                status,
                exchange.request().method().name(),
                String.valueOf(exchange.request().path()));
        Problem.of(status, detail).end(exchange.response());
    }
}
