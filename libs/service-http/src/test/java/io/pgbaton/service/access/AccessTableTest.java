package io.pgbaton.service.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessTableTest {

    private static final NodeId SECOND = new NodeId(2);

    private static Caller alice(AccessRole role, String clusters) {
        return new Caller("alice", List.of(new Grant(role, clusters)), "token 1", Instant.MAX);
    }

    /// `A`llowed, `L`ogin needed, `R`efused, `H`idden.
    private static String letter(AccessVerdict verdict) {
        return verdict.getClass().getSimpleName().substring(0, 1);
    }

    private static String decide(Optional<Caller> caller, String method, String path) {
        return letter(AccessTable.decide(caller, new AccessRequest(method, path, null)));
    }

    /// The expected letters are for an unauthenticated caller, then viewer, operator and admin of `orders-*`, then
    /// the same three roles for all clusters.
    @ParameterizedTest
    @CsvSource({
        "GET, /q/health/ready, AAAAAAA",
        "GET, /assets/live.js, AAAAAAA",
        "GET, /login, AAAAAAA",
        "GET, /login/certificate, AAAAAAA",
        "POST, /api/v1/session, AAAAAAA",
        "POST, /api/v1/session/link, LAAAAAA",
        "GET, /api/v1/credentials/trust, AAAAAAA",
        "POST, /api/v1/credentials/admit, AAAAAAA",
        "POST, /api/v1/credentials/control, AAAAAAA",
        "POST, /api/v1/credentials/copy, AAAAAAA",
        "POST, /api/v1/credentials/join, AAAAAAA",
        "POST, /api/v1/credentials/renew, AAAAAAA",
        "GET, /api/v1/credentials/token, LAAAAAA",
        "POST, /api/v1/credentials/token, LAAAAAA",
        "POST, /api/v1/hooks/pagerduty, AAAAAAA",
        "POST, /api/v1/hooks/slack, AAAAAAA",
        "GET, /api/v1/hooks/slack, LHHHHHH",
        "POST, /api/v1/credentials/revoke, LRRRRRA",
        "GET, /metrics, LRRRAAA",
        "GET, /, LAAAAAA",
        "GET, /clusters/orders-eu, LAAAAAA",
        "GET, /clusters/billing, LHHHAAA",
        "GET, /live/clusters/billing, LHHHAAA",
        "GET, /events, LAAAAAA",
        "GET, /findings, LAAAAAA",
        "GET, /live/events, LAAAAAA",
        "GET, /notifications, LRRRAAA",
        "GET, /operations, LAAAAAA",
        "GET, /api/v1/operations/op1, LAAAAAA",
        "POST, /api/v1/operations, LRAARAA",
        "POST, /api/v1/operations/op1/signals, LRAARAA",
        "GET, /api/v1/clusters, LAAAAAA",
        "GET, /api/v1/fleet, LAAAAAA",
        "GET, /api/v1/clusters/billing, LHHHAAA",
        "GET, /api/v1/clusters/billing/readiness, LHHHAAA",
        "GET, /api/v1/clusters/orders-eu/series, LAAAAAA",
        "GET, /api/v1/clusters/billing/view, LHHHAAA",
        "GET, /api/v1/clusters/orders-eu/what-if, LAAAAAA",
        "POST, /api/v1/clusters/orders-eu/requests, LRAARAA",
        "POST, /api/v1/clusters/billing/requests, LHHHRAA",
        "POST, /api/v1/history/cleanup, LRAARAA",
        "GET, /api/v1/audit, LRRRRRA",
        "GET, /api/v1/deliveries, LRRRAAA",
        "POST, /api/v1/incidents/inc_1/resolve, LRRRRAA",
        "GET, /api/v1/targets/preview, LRRRRAA",
        "GET, /api/v1/subscriptions, LRRRRAA",
        "PUT, /api/v1/subscriptions, LRRRRAA",
        "PUT, /api/v1/subscriptions/orders-team, LRRRRAA",
        "DELETE, /api/v1/subscriptions/orders-team, LRRRRAA",
        "DELETE, /api/v1/subscriptions, LHHHHHH",
        "PUT, /api/v1/clusters/orders-eu, LHHHHHH",
        "GET, /nothing, LHHHHHH",
    })
    void enforcesRoleOfEachRoute(String method, String path, String expected) {
        StringBuilder letters = new StringBuilder(decide(Optional.empty(), method, path));
        for (String clusters : List.of("orders-*", "*")) {
            Arrays.stream(AccessRole.values())
                    .forEach(role -> letters.append(decide(Optional.of(alice(role, clusters)), method, path)));
        }
        assertThat(letters).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/login/../metrics",
                "/assets/../metrics",
                "/login;/metrics",
                "/assets/a%2e%2e/x",
                "/api/v1/clusters/Orders",
                "/api/v1/clusters/orders/",
                "//api/v1/clusters",
                "/q/health/../../metrics"
            })
    void treatsMalformedPathsAsUnknownRoutes(String path) {
        assertThat(decide(Optional.of(Caller.ANONYMOUS), "GET", path)).isEqualTo("H");
        assertThat(decide(Optional.empty(), "GET", path)).isEqualTo("L");
    }

    private static String decideRequest(AccessRole role, Request.Wish wish, boolean dryRun) {
        AccessRequest.Body body = new AccessRequest.Body(new ClusterId("orders"), wish, dryRun);
        return letter(AccessTable.decide(
                Optional.of(alice(role, "orders")),
                new AccessRequest("POST", "/api/v1/clusters/orders/requests", body)));
    }

    @Test
    void requiresOperatorForReversibleActionsAndAdminForOthers() {
        Operation restart = new Operation(
                new RequestId("op1"), "alice", Instant.EPOCH, new OperationAction.Restart(null), 1, 1, null);
        List<Request.Wish> operators = List.of(
                new Request.ControlOperation(restart, OperationControl.Signal.CANCEL),
                new Request.Switchover(SECOND),
                new Request.CancelSwitchover(),
                new Request.Pause("maintenance", null),
                new Request.Resume(),
                new Request.Acknowledge(),
                new Request.FollowUpstream(SECOND, null),
                new Request.CloneStandby(SECOND),
                new Request.RejoinNode(SECOND),
                new Request.ServeNode(SECOND, ServiceAction.RELOAD),
                new Request.ServeNode(SECOND, ServiceAction.CHECKPOINT));
        List<Request.Wish> admins = List.of(
                new Request.StartOperation(restart, List.of()),
                new Request.ControlOperation(restart, OperationControl.Signal.RESUME),
                new Request.Switchover(SECOND, true, null),
                new Request.AcceptLoss(null),
                new Request.PromoteStandby(SECOND),
                new Request.RegisterPrimary(SECOND),
                new Request.ReregisterPrimary(SECOND, null),
                new Request.RemoveCluster(null),
                new Request.DetachCluster(),
                new Request.AttachCluster(null),
                new Request.RegisterNode(SECOND),
                new Request.CloneStandby(SECOND, null, CloneOptions.NONE.replacing(true)),
                new Request.UnregisterNode(SECOND, false),
                new Request.ServeNode(SECOND, ServiceAction.START),
                new Request.ServeNode(SECOND, ServiceAction.STOP),
                new Request.ServeNode(SECOND, ServiceAction.RESTART));

        assertThat(operators).allSatisfy(wish -> {
            assertThat(decideRequest(AccessRole.VIEWER, wish, true)).isEqualTo("R");
            assertThat(decideRequest(AccessRole.OPERATOR, wish, false)).isEqualTo("A");
        });
        assertThat(admins).allSatisfy(wish -> {
            assertThat(decideRequest(AccessRole.OPERATOR, wish, false)).isEqualTo("R");
            assertThat(decideRequest(AccessRole.OPERATOR, wish, true)).isEqualTo("A");
            assertThat(decideRequest(AccessRole.ADMIN, wish, false)).isEqualTo("A");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "team=payments, A",
        "team=payments&tier=1, A",
        "'billing,tier=1', A",
        "team=payments&tier=2, H",
        "team=pay, H",
        "owner=payments, H"
    })
    void matchesGrantsByClusterLabels(String clusters, String letter) {
        Caller caller = alice(AccessRole.ADMIN, clusters)
                .with(cluster -> cluster.name().equals("orders") ? Map.of("team", "payments", "tier", "1") : Map.of());

        assertThat(decide(Optional.of(caller), "POST", "/api/v1/clusters/orders/requests"))
                .isEqualTo(letter);
        assertThat(decide(Optional.of(caller), "GET", "/api/v1/clusters/stock")).isEqualTo("H");
        assertThat(decide(Optional.of(caller), "GET", "/api/v1/audit")).isEqualTo("R");
    }

    /// Otherwise the admin of one cluster could choose who else controls it.
    @Test
    void requiresAdminOfAllClustersToSetLabels() {
        Request.Wish label = new Request.LabelCluster(Map.of("team", "payments"), List.of());
        AccessRequest request = new AccessRequest(
                "POST",
                "/api/v1/clusters/orders/requests",
                new AccessRequest.Body(new ClusterId("orders"), label, false));

        assertThat(decideRequest(AccessRole.OPERATOR, label, true)).isEqualTo("A");
        assertThat(decideRequest(AccessRole.ADMIN, label, false)).isEqualTo("R");
        assertThat(letter(AccessTable.decide(Optional.of(alice(AccessRole.OPERATOR, "*")), request)))
                .isEqualTo("R");
        assertThat(letter(AccessTable.decide(Optional.of(alice(AccessRole.ADMIN, "*")), request)))
                .isEqualTo("A");
    }

    @Test
    void requiresAdminOfClusterInBodyForCleanup() {
        Caller caller = new Caller(
                "alice",
                List.of(new Grant(AccessRole.ADMIN, "orders"), new Grant(AccessRole.OPERATOR, "billing")),
                "token 1",
                Instant.MAX);

        assertThat(List.of("orders", "billing", "stock"))
                .extracting(cluster -> letter(AccessTable.decide(
                        Optional.of(caller),
                        new AccessRequest(
                                "POST",
                                "/api/v1/history/cleanup",
                                new AccessRequest.Body(new ClusterId(cluster), null, false)))))
                .containsExactly("A", "R", "H");
    }

    @Test
    void requiresAdminToChangeSubscriptionsAndOperatorForDryRun() {
        for (boolean dryRun : new boolean[] {true, false}) {
            AccessRequest.Body body = new AccessRequest.Body(ClusterId.FLEET, null, dryRun);
            AccessRequest request = new AccessRequest("PUT", "/api/v1/subscriptions/orders-team", body);
            assertThat(letter(AccessTable.decide(Optional.of(alice(AccessRole.OPERATOR, "*")), request)))
                    .isEqualTo(dryRun ? "A" : "R");
            assertThat(letter(AccessTable.decide(Optional.of(alice(AccessRole.ADMIN, "*")), request)))
                    .isEqualTo("A");
            assertThat(letter(AccessTable.decide(Optional.of(alice(AccessRole.ADMIN, "orders")), request)))
                    .isEqualTo("H");
        }
    }

    @Test
    void denialNamesCallerAndRequiredRole() {
        assertThat(AccessTable.decide(
                        Optional.of(alice(AccessRole.VIEWER, "orders-*,billing")),
                        new AccessRequest("POST", "/api/v1/clusters/billing/requests", null)))
                .isEqualTo(new AccessVerdict.Refused(
                        "alice is viewer of orders-*,billing: this request requires the operator role for billing"));
    }

    @Test
    void appendsRemarkToName() {
        Caller alice = alice(AccessRole.VIEWER, "*");
        assertThat(alice.nameWithRemark("new disks")).isEqualTo("alice (new disks)");
        assertThat(alice.nameWithRemark("alice")).isEqualTo("alice");
        assertThat(alice.nameWithRemark(null)).isEqualTo("alice");
        assertThat(Caller.ANONYMOUS.nameWithRemark("bob")).isEqualTo("bob");
    }
}
