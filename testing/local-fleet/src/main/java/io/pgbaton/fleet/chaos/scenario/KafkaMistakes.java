package io.pgbaton.fleet.chaos.scenario;

import static io.pgbaton.fleet.chaos.scenario.MistakeScenarios.mistake;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.StopMode;
import java.time.Duration;
import java.util.List;

/// Mistakes with Kafka topics and conflicting requests.
final class KafkaMistakes {

    private KafkaMistakes() {}

    static List<Scenario> all() {
        return List.of(
                mistake(
                        "heartbeats-removed",
                        "the heartbeat topic is deleted, and then the primary crashes",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> removeThenFail(operator, Topic.HEARTBEATS)),
                mistake(
                        "events-removed",
                        "the event topic is deleted, and the primary crashes immediately",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.testbed().kafka().removeTopics(List.of(Topic.EVENTS));
                            operator.stop(operator.primary(), StopMode.IMMEDIATE);
                            operator.testbed().awaitSuccessorOf(operator.primary());
                            operator.subscriber().restartFromBeginning();
                        }),
                mistake(
                        "requests-removed",
                        "the request and view topics are deleted, and then the primary crashes",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> removeThenFail(operator, Topic.REQUESTS, Topic.VIEWS)),
                mistake(
                        "two-switchovers",
                        "two operators concurrently request switchovers to different standbys",
                        Expectation.anyPrimary(Expectation.Loss.NONE),
                        operator -> {
                            FailoverApi service = operator.testbed().failover();
                            for (NodePlan target : operator.testbed().standbys()) {
                                service.submit(target.cluster(), new Request.Switchover(new NodeId(target.number())));
                            }
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }));
    }

    private static void removeThenFail(OperatorTools operator, Topic... topics) {
        operator.testbed().kafka().removeTopics(List.of(topics));
        operator.testbed().hold(Duration.ofSeconds(30), Duration.ofSeconds(10));
        operator.stop(operator.primary(), StopMode.IMMEDIATE);
        operator.testbed().awaitSuccessorOf(operator.primary());
    }
}
