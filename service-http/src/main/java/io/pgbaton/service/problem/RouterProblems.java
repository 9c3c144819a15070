package io.pgbaton.service.problem;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Sends problem responses for requests that reach no resource, such as an unknown or malformed path or an
/// oversized body. Quarkus logs and handles server errors.
@ApplicationScoped
class RouterProblems {

    private static final int CLIENTS_FAULT = 400;
    private static final int OWN_FAULT = 500;
    private static final int NOT_FOUND = 404;

    void register(@Observes Router router) {
        router.route().order(Integer.MIN_VALUE).failureHandler(RouterProblems::fail);
        router.route().order(Integer.MAX_VALUE).handler(exchange -> answer(exchange, NOT_FOUND));
    }

    private static void fail(RoutingContext exchange) {
        int status = exchange.statusCode();
        boolean isTheirs = status >= CLIENTS_FAULT && status < OWN_FAULT && status != 401 && status != 403;
        if (isTheirs && !exchange.response().headWritten()) {
            answer(exchange, status);
        } else {
            exchange.next();
        }
    }

    private static void answer(RoutingContext exchange, int status) {
        String sentence = ProblemFilter.sentence(
                status,
                exchange.request().method().name(),
                String.valueOf(exchange.request().path()));
        Problem.of(status, sentence).end(exchange.response());
    }
}
