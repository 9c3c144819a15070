package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.signing.PublishPermissions;
import io.pgbaton.credentials.signing.RecordSummary;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Consumers drop an event whose sender is not permitted to publish it (rule D3).
class AgentPublishPermissionsTest {

    private static final Identity NODE = new Identity.Node("prod", new ClusterId("orders"), new NodeId(1));

    private static Set<EventKind> emittedByAgents() {
        Set<String> constants =
                Arrays.stream(EventKind.values()).map(EventKind::name).collect(Collectors.toSet());
        return new ClassFileImporter()
                .importPath(Path.of("../..", "node-agent", "target", "classes")).stream()
                        .flatMap(type -> type.getFieldAccessesFromSelf().stream())
                        .map(JavaFieldAccess::getTarget)
                        .filter(field ->
                                field.getOwner().isEquivalentTo(EventKind.class) && constants.contains(field.getName()))
                        .map(field -> EventKind.valueOf(field.getName()))
                        .collect(Collectors.toSet());
    }

    private static boolean mayPublish(Identity sender, EventKind kind) {
        return PublishPermissions.mayWrite(
                sender, Topic.EVENTS, new RecordSummary(kind.wireName(), "orders", "1", false));
    }

    @Test
    void agentMayPublishEveryEventItEmits() {
        assertThat(emittedByAgents()).hasSizeGreaterThan(10).allMatch(kind -> mayPublish(NODE, kind));
    }

    @Test
    void agentMayNotPublishEventsOfServices() {
        assertThat(Set.of(
                        EventKind.FAILOVER_STARTED,
                        EventKind.FAILOVER_PROMOTE,
                        EventKind.DECISION_EXPLAINED,
                        EventKind.REQUEST_ACCEPTED,
                        EventKind.ACCESS_GRANTED))
                .noneMatch(kind -> mayPublish(NODE, kind));
    }
}
