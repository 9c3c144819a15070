package io.pgbaton.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.architecture.Route;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.login.SecuredServices.Caller;
import io.pgbaton.login.SecuredServices.Proof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests every combination of role, route and cluster on the failover service and the notifier. The monitor has its
/// own `AccessMatrixTest`.
///
/// The seven letters of a row are for an anonymous caller, then the viewer, operator and admin of `orders-*`, then
/// the same roles for all clusters. A: allowed (the resource need not exist), L: login required, R: refused, H:
/// hidden, C: allowed only with a certificate.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("failover")
class LoginMatrixTest {

    private static final String SUBSCRIPTION = "{\"to\":{\"topic\":\"ours\"}}";

    private static final List<String> OPERATOR_ACTIONS = List.of(
            "'switchover'",
            "'cancel-switchover'",
            "'pause','reason':'new disks'",
            "'resume'",
            "'acknowledge'",
            "'follow-upstream','node':2",
            "'clone-standby','node':2",
            "'rejoin-node','node':2",
            "'repeat-view','node':2",
            "'serve-node','node':2,'action':'RELOAD'",
            "'serve-node','node':2,'action':'CHECKPOINT'");

    private static final List<String> ADMIN_ACTIONS = List.of(
            "'switchover','force':true",
            "'accept-loss'",
            "'promote-standby','to':2",
            "'register-primary','node':1",
            "'reregister-primary','node':1",
            "'remove-cluster'",
            "'detach-cluster'",
            "'attach-cluster'",
            "'register-node','node':2",
            "'unregister-node','node':2,'force':false",
            "'serve-node','node':2,'action':'START'",
            "'serve-node','node':2,'action':'STOP'",
            "'serve-node','node':2,'action':'RESTART'",
            "'tag-node','node':2,'tags':{'nosync':'true'}",
            "'adopt-primary','node':1,'policy':{'lease':'30s'}");

    private static final String LABEL = "'label-cluster','labels':{'team':'pay'}";

    private static final List<Row> FAILOVER = Stream.of(
                    Stream.of(
                            get("/q/health/ready", "AAAAAAA"),
                            get("/metrics", "LRRRAAA"),
                            get("/nothing", "LHHHHHH"),
                            get("/api/v1/ownership", "LAAAAAA"),
                            get("/api/v1/requests/x1", "LAAAAAA"),
                            get("/api/v1/operations", "LAAAAAA"),
                            get("/api/v1/operations/x1", "LAAAAAA"),
                            get("/api/v1/parameters", "LAAAAAA"),
                            get("/api/v1/policies", "LAAAAAA"),
                            get("/api/v1/hba", "LAAAAAA"),
                            post("/api/v1/operations", "LRAARAA"),
                            post("/api/v1/operations/x1/signals", "LRAARAA"),
                            get("/api/v1/credentials/trust", "AAAAAAA"),
                            post("/api/v1/credentials/admit", "AAAAAAA"),
                            post("/api/v1/credentials/control", "AAAAAAA"),
                            post("/api/v1/credentials/copy", "AAAAAAA"),
                            post("/api/v1/credentials/join", "AAAAAAA"),
                            post("/api/v1/credentials/renew", "AAAAAAA"),
                            post("/api/v1/credentials/token", "LCCCCCC"),
                            get("/api/v1/credentials/token", "LAAAAAA")),
                    Stream.of("view", "explanations", "what-if")
                            .flatMap(resource -> Stream.of(
                                    get("/api/v1/clusters/orders-eu/" + resource, "LAAAAAA"),
                                    get("/api/v1/clusters/billing/" + resource, "LHHHAAA"))),
                    OPERATOR_ACTIONS.stream().flatMap(action -> requestRows(action, "LRAARAA", "LHHHRAA")),
                    ADMIN_ACTIONS.stream().flatMap(action -> requestRows(action, "LRRARRA", "LHHHRRA")),
                    requestRows(LABEL, "LRRRRRA", "LHHHRRA"))
            .flatMap(rows -> rows)
            .toList();

    private static final List<Row> NOTIFIER = List.of(
            get("/q/health/ready", "AAAAAAA"),
            get("/metrics", "LRRRAAA"),
            get("/nothing", "LHHHHHH"),
            post("/api/v1/hooks/pagerduty", "AAAAAAA"),
            post("/api/v1/hooks/slack", "AAAAAAA"),
            get("/api/v1/deliveries", "LRRRAAA"),
            get("/api/v1/deliveries?cluster=orders-eu", "LRRRAAA"),
            post("/api/v1/deliveries/replay", "LRRRRAA"),
            get("/api/v1/incidents", "LRRRAAA"),
            post("/api/v1/incidents/x1/acknowledge", "LRRRRAA"),
            post("/api/v1/incidents/x1/resolve", "LRRRRAA"),
            get("/api/v1/silences", "LRRRAAA"),
            post("/api/v1/silences", "LRRRRAA"),
            post("/api/v1/silences/x1/end", "LRRRRAA"),
            get("/api/v1/targets", "LRRRAAA"),
            get("/api/v1/targets/preview", "LRRRRAA"),
            post("/api/v1/targets/test", "LRRRRAA"),
            get("/api/v1/subscriptions", "LRRRRAA"),
            get("/api/v1/subscriptions/schema", "LRRRAAA"),
            post("/api/v1/subscriptions/check", "LRRRRAA"),
            new Row("PUT", "/api/v1/subscriptions?dryRun=true", "[]", "LRRRRAA"),
            new Row("PUT", "/api/v1/subscriptions", "[]", "LRRRRRA"),
            new Row("PUT", "/api/v1/subscriptions/x1?dryRun=true", SUBSCRIPTION, "LRRRRAA"),
            new Row("PUT", "/api/v1/subscriptions/x1", SUBSCRIPTION, "LRRRRRA"),
            new Row("DELETE", "/api/v1/subscriptions/x1?dryRun=true", "", "LRRRRAA"),
            new Row("DELETE", "/api/v1/subscriptions/x1", "", "LRRRRRA"));

    private record Row(String method, String target, String body, String letters) {

        Route route() {
            return new Route(method, URI.create(target).getPath().replaceFirst("orders-eu|billing", "x1"));
        }
    }

    private final SecuredServices services = new SecuredServices();
    private URI failover;
    private URI notifier;

    private static Row get(String target, String letters) {
        return new Row("GET", target, "", letters);
    }

    private static Row post(String target, String letters) {
        return new Row("POST", target, "{}", letters);
    }

    /// An operator may request a dry run of any action.
    private static Stream<Row> requestRows(String action, String ofOrders, String ofBilling) {
        return Stream.of(
                request("orders-eu", action, false, ofOrders),
                request("billing", action, false, ofBilling),
                request("orders-eu", action, true, "LRAARAA"),
                request("billing", action, true, "LHHHRAA"));
    }

    private static Row request(String cluster, String action, boolean dryRun, String letters) {
        String body =
                "{'dryRun':%s,'wish':{'type':%s}}".formatted(dryRun, action).replace('\'', '"');
        return new Row("POST", "/api/v1/clusters/" + cluster + "/requests", body, letters);
    }

    @BeforeAll
    void start() throws Exception {
        failover = services.failover();
        notifier = services.notifier();
        Caller viewer = services.user(Proof.TOKEN, AccessRole.VIEWER, true);
        await("the notifier's tables")
                .atMost(Duration.ofMinutes(2))
                .until(() -> viewer.send("GET", notifier.resolve("/api/v1/silences"), "")
                                .statusCode()
                        == 200);
    }

    @AfterAll
    void stop() {
        services.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachRoleGetsExactlyItsPermissions(Proof proof) throws Exception {
        List<Caller> callers = new ArrayList<>(List.of(services.anonymous()));
        for (boolean allClusters : List.of(false, true)) {
            for (AccessRole role : List.of(AccessRole.VIEWER, AccessRole.OPERATOR, AccessRole.ADMIN)) {
                callers.add(services.user(proof, role, allClusters));
            }
        }
        assertMatrix(FAILOVER, failover, callers, proof);
        assertMatrix(NOTIFIER, notifier, callers, proof);
    }

    private static void assertMatrix(List<Row> rows, URI service, List<Caller> callers, Proof proof) {
        assertThat(rows).allSatisfy(row -> {
            List<HttpResponse<String>> responses = responses(row, service, callers);
            String letters = responses.stream().map(LoginMatrixTest::letter).reduce("", String::concat);
            assertThat(letters)
                    .as(
                            "%s",
                            responses.stream()
                                    .map(HttpResponse::body)
                                    .distinct()
                                    .toList())
                    .isEqualTo(row.letters().replace('C', proof == Proof.CERTIFICATE ? 'A' : 'R'));
        });
    }

    private static List<HttpResponse<String>> responses(Row row, URI service, List<Caller> callers)
            throws IOException, InterruptedException {
        List<HttpResponse<String>> responses = new ArrayList<>();
        for (Caller caller : callers) {
            responses.add(caller.send(row.method(), service.resolve(row.target()), row.body()));
        }
        return responses;
    }

    /// A resource can reject a request itself, for example for a missing signature. The caller then passed the
    /// access check.
    private static String letter(HttpResponse<String> response) {
        return switch (response.statusCode()) {
            case 401 -> response.body().contains("Authentication required") ? "L" : "A";
            case 403 -> "R";
            case 404 -> response.body().matches("(?s).*(is not visible to|No resource at).*") ? "H" : "A";
            default -> response.statusCode() < 500 ? "A" : "?";
        };
    }

    @Test
    void matrixCoversEveryRouteAndRequestType() {
        assertThat(FAILOVER).map(Row::route).containsAll(Route.allOf("failover-service"));
        assertThat(NOTIFIER).map(Row::route).containsAll(Route.allOf("notifier-service"));
        // these types have their own routes, whose roles FleetOperationsTest checks on a registered cluster
        List<String> operations = List.of("'start-operation'", "'control-operation'");
        assertThat(Stream.of(OPERATOR_ACTIONS, ADMIN_ACTIONS, List.of(LABEL), operations)
                        .flatMap(List::stream)
                        .map(action -> action.split(",", -1)[0])
                        .distinct())
                .hasSameSizeAs(Request.Wish.class.getPermittedSubclasses());
    }
}
