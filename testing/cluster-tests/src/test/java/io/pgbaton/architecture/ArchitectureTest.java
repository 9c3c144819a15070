package io.pgbaton.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.pgbaton.assessment.FitnessAssessment;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Enforces the layering and purity rules that docs/internals/code-tour.md explains.
class ArchitectureTest {

    /// The packages that make decisions. They must be deterministic, so that the simulation can run them.
    private static final String[] PURE_PACKAGES = {
        "io.pgbaton.contracts",
        FitnessAssessment.class.getPackageName(),
        "io.pgbaton.agent.migration.assess",
        "io.pgbaton.agent.lease",
        "io.pgbaton.agent.decide",
        "io.pgbaton.failover.evidence",
        "io.pgbaton.failover.decide..",
        "io.pgbaton.monitor.diagnose..",
        "io.pgbaton.monitor.fleet",
        "io.pgbaton.notifier.route",
        "io.pgbaton.notifier.delivery",
        "io.pgbaton.notifier.incident",
        "io.pgbaton.service.access",
    };

    /// A direct call of Flyway would commit a migration and its schema history row separately.
    @Test
    void servicesMigrateOnlyThroughMigrations() {
        assertThat(ProductionCode.read().stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> access.getTarget().getFullName().equals("org.flywaydb.core.Flyway.migrate()"))
                        .map(access -> access.getOriginOwner().getSimpleName()))
                .containsExactly("Migrations");
    }

    @Test
    void purePackagesDoNoIo() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.quarkus..",
                        "io.vertx..",
                        "io.smallrye..",
                        "jakarta..",
                        "org.apache.kafka..",
                        "java.sql..",
                        "java.net..",
                        "java.net.http..",
                        "java.util.concurrent.locks..",
                        "org.slf4j..",
                        "org.jboss..")
                .check(ProductionCode.read());
    }

    @Test
    void purePackagesReadNoClock() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .check(ProductionCode.read());
    }

    @Test
    void componentsShareOnlyLibraries() {
        slices().matching("io.pgbaton.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(
                        resideInAPackage("io.pgbaton.."),
                        resideInAnyPackage(
                                "io.pgbaton.contracts..",
                                "io.pgbaton.credentials..",
                                "io.pgbaton.assessment..",
                                "io.pgbaton.authority..",
                                "io.pgbaton.topics..",
                                "io.pgbaton.sql..",
                                "io.pgbaton.service..",
                                "io.pgbaton.messaging..",
                                "io.pgbaton.kafka.."))
                .check(ProductionCode.read());
    }

    @Test
    void kafkaClientDependsOnlyOnCredentials() {
        noClasses()
                .that()
                .resideInAPackage("io.pgbaton.kafka..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.pgbaton..")
                        .and(not(resideInAnyPackage("io.pgbaton.kafka..", "io.pgbaton.credentials.."))))
                .check(ProductionCode.read());
    }

    @Test
    void contractsDependOnNoOtherModule() {
        noClasses()
                .that()
                .resideInAPackage("io.pgbaton.contracts..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.pgbaton..").and(not(resideInAPackage("io.pgbaton.contracts.."))))
                .check(ProductionCode.read());
    }

    @Test
    void contractRecordsDoNotUseJacksonDatabind() {
        noClasses()
                .that()
                .resideInAnyPackage("io.pgbaton.contracts", "io.pgbaton.contracts.fleet")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.fasterxml.jackson.core..", "com.fasterxml.jackson.databind..")
                .check(ProductionCode.read());
    }

    @Test
    void packagesAreNamedAfterFeatures() {
        noClasses()
                .should()
                .resideInAnyPackage("..util..", "..common..", "..helper..", "..impl..", "..dto..", "..agent.action..")
                .check(ProductionCode.read());
    }

    @Test
    void classesAreInTheProjectNamespace() {
        classes()
                .should()
                .resideInAPackage("io.pgbaton..")
                .orShould()
                .resideInAPackage("db.migration..")
                .check(ProductionCode.read());
    }

    @Test
    void rulesCoverEveryModuleAndPurePackage() {
        JavaClasses code = ProductionCode.read();
        assertThat(List.of("contracts", "service", "kafka", "agent", "failover", "monitor", "notifier", "cli", "fleet"))
                .allSatisfy(part -> assertThat(code)
                        .as("classes of io.pgbaton.%s", part)
                        .anyMatch(type -> type.getPackageName().startsWith("io.pgbaton." + part)));
        assertThat(PURE_PACKAGES).allSatisfy(name -> assertThat(code).as(name).anyMatch(resideInAPackage(name)));
    }
}
