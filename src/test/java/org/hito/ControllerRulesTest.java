package org.hito;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;

import com.tngtech.archunit.core.domain.JavaConstructor;
import org.hito.testing.MainClasses;
import org.junit.jupiter.api.Test;
import org.springframework.stereotype.Controller;

/** Limits the size of page and API controllers. */
class ControllerRulesTest {

    private static final int MAX_DEPENDENCIES = 10;

    @Test
    void noControllerTakesMoreThanTenDependencies() {
        constructors()
                .that()
                .areDeclaredInClassesThat()
                .areMetaAnnotatedWith(Controller.class)
                .should(have(describe(
                        "at most " + MAX_DEPENDENCIES + " parameters",
                        (JavaConstructor it) -> it.getParameters().size() <= MAX_DEPENDENCIES)))
                .because("a larger controller should be split by route, or by section of its page")
                .check(MainClasses.read());
    }
}
