package io.pgbaton.agent.real;

import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Injects an empty [TestCluster] on the shared broker, and closes it after the test. A class with the `PER_CLASS`
/// lifecycle can share one cluster among its tests through a constructor parameter.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@RealKafka
@ExtendWith(RealCluster.Resolver.class)
@interface RealCluster {

    final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == TestCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            TestCluster cluster = new TestCluster(KafkaBroker.shared());
            context.getStore(Namespace.GLOBAL).put(cluster.id, cluster);
            return cluster;
        }
    }
}
