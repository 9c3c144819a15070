package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShapeTest {

    private static final int MAX_LINES = 500;
    private static final JavaClasses CODE = ProductionCode.read();

    @Test
    void classNamesAreUnique() {
        assertThat(CODE.stream()
                        .filter(type -> type.getPackageName().startsWith("io.pgbaton"))
                        .filter(JavaClass::isTopLevelClass)
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !Set.of("package-info", "Main").contains(name)))
                .doesNotHaveDuplicates();
    }

    @Test
    void sourceFilesAreShort() {
        assertThat(ProductionCode.sources())
                .isNotEmpty()
                .filteredOn(file -> ProductionCode.text(file).lines().count() > MAX_LINES)
                .as("files longer than %d lines", MAX_LINES)
                .isEmpty();
    }

    @Test
    void packagesHaveNoCycles() {
        SlicesRuleDefinition.slices()
                .matching("io.pgbaton.(**)")
                .should()
                .beFreeOfCycles()
                .check(CODE);
    }
}
