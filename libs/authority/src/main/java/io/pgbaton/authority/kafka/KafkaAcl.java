package io.pgbaton.authority.kafka;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// The operations that a principal may perform on a Kafka resource. A `name` that ends with `*` is a prefix.
public record KafkaAcl(String principal, ResourceType resource, String name, List<AclOperation> operations) {

    private boolean isPrefix() {
        return name.endsWith("*");
    }

    private String plainName() {
        return isPrefix() ? name.substring(0, name.length() - 1) : name;
    }

    Stream<AclBinding> bindings() {
        ResourcePattern pattern =
                new ResourcePattern(resource, plainName(), isPrefix() ? PatternType.PREFIXED : PatternType.LITERAL);
        return operations.stream()
                .map(operation -> new AclBinding(
                        pattern, new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)));
    }

    /// Returns the arguments for `kafka-acls.sh --add`.
    String toArguments() {
        String resourceArgument = switch (resource) {
            case CLUSTER -> "--cluster";
            case TRANSACTIONAL_ID -> "--transactional-id " + plainName();
            default -> "--" + resource.name().toLowerCase(Locale.ROOT) + " " + plainName();
        };
        return "--allow-principal " + principal + " " + resourceArgument
                + (isPrefix() ? " --resource-pattern-type prefixed" : "")
                + operations.stream()
                        .map(operation -> " --operation " + toArguments(operation))
                        .collect(Collectors.joining());
    }

    private static String toArguments(AclOperation operation) {
        return Stream.of(operation.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
