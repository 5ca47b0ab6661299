package org.hito;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.SystemTime;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.MainClasses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.modulith.ApplicationModule;
import org.springframework.modulith.core.ApplicationModules;
import org.springframework.util.ClassUtils;

/** Checks the architecture rules, such as which modules a module may use and where Camunda types may appear. */
@TestInstance(Lifecycle.PER_CLASS)
class ModuleRulesTest {

    private final JavaClasses classes = MainClasses.read();

    @Test
    void modulesUseOnlyWhatTheyDeclare() {
        DeclaredDependencies declared = new DeclaredDependencies();

        assertThat(classes.stream()
                        .flatMap(it -> it.getDirectDependenciesFromSelf().stream())
                        .filter(it -> !declared.allow(it))
                        .map(Dependency::getDescription))
                .as(
                        "Declare the dependency in the module's package-info.java, and use only its root package or a @NamedInterface")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "statement.funder, audit, true",
        "statement.funder, audit.record, true",
        "statement.funder, assurance.proof, true",
        "statement.funder, platform.servlet, true",
        "statement.funder, assurance, false",
        "statement.funder, assurance.finding, false",
        "statement.funder, identity.provider.web, false",
        "platform, audit, false"
    })
    void anUndeclaredOrInternalPackageIsForbidden(String from, String to, boolean allowed) {
        assertThat(DeclaredDependencies.allow("org.hito." + from, "org.hito." + to))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"audit, true", "admin.backup, true", "platform.servlet, true", "identity.provider.web, false"})
    void theRootPackageUsesOnlyTheInterfacesOfModules(String to, boolean allowed) {
        assertThat(DeclaredDependencies.allow("org.hito", "org.hito." + to)).isEqualTo(allowed);
    }

    /** Spring Modulith's own check of the same rules takes minutes on this many classes. */
    @Test
    @AtDepth(Depth.THOROUGH)
    void springModulithAgrees() {
        ApplicationModules.of(HitoApplication.class).verify();
    }

    @Test
    void modulesAreFreeOfCycles() {
        slices().matching("org.hito.(*)..").should().beFreeOfCycles().check(classes);
    }

    /** Counts declared dependencies, so that those which exist only for SQL are included. */
    @Test
    void theLongestChainHasAtMostTwelveModules() {
        DeclaredDependencies declared = new DeclaredDependencies();

        assertThat(modules().map(declared::longestChain))
                .isNotEmpty()
                .allSatisfy(chain -> assertThat(chain).hasSizeLessThanOrEqualTo(12));
    }

    @Test
    void dependenciesHaveNoWildcards() {
        assertThat(classes.stream()
                        .filter(it -> it.isAnnotatedWith(ApplicationModule.class))
                        .flatMap(it -> Stream.of(
                                it.getAnnotationOfType(ApplicationModule.class).allowedDependencies())))
                .isNotEmpty()
                .noneMatch(it -> it.contains("*"));
    }

    @Test
    void theManualShowsTheDeclaredDependencies() throws IOException {
        String arrows = modules()
                .filter(it -> !DeclaredDependencies.withoutImplied(it).isEmpty())
                .map(it -> "  " + it + " --> " + String.join(" & ", DeclaredDependencies.withoutImplied(it)) + "\n")
                .collect(Collectors.joining());

        GeneratedDocs.assertUpToDate("developing/modules.md", "```mermaid\nflowchart TD\n" + arrows + "```\n");
    }

    private Stream<String> modules() {
        return classes.stream()
                .filter(it -> it.isAnnotatedWith(ApplicationModule.class))
                .map(it -> ClassUtils.getShortName(it.getPackageName()))
                .sorted();
    }

    @Test
    void aChainLeadsFromAModuleToThePlatform() {
        assertThat(new DeclaredDependencies().longestChain("document"))
                .containsExactly("document", "audit", "platform");
    }

    @ParameterizedTest
    @EnumSource
    void packagesAreFreeOfCycles(FeaturePackages packages) {
        slices().assignedFrom(packages).should().beFreeOfCycles().check(classes);
    }

    /** These classes are public only because the parts of their subject share them. */
    @ParameterizedTest
    @CsvSource({
        "council.minutes, \\w+(Table|Writer)",
        "council.round, Round(Table|Writer)",
        "council.session, Session(Table|Writer|AuditWriter)",
        "identity, Person|PersonRepository|PeopleQueries",
        "operation.year, YearDocuments|YearAuditWriter",
        "workflow.task, \\w+Table|Task(ListSql|Queries|Holders)"
    })
    void theStorageOfASubjectIsUsedOnlyInsideIt(String subject, String storage) {
        String packages = "org.hito." + subject + "..";

        classes()
                .that()
                .resideInAPackage(packages)
                .and()
                .haveNameMatching(".*\\.(" + storage + ")")
                .should()
                .onlyHaveDependentClassesThat()
                .resideInAPackage(packages)
                .check(classes);
    }

    @Test
    void noFieldIsInjected() {
        noFields().should().beAnnotatedWith(Autowired.class).check(classes);
    }

    @Test
    void typesOfTheEngineStayInTheirPackages() {
        noClasses()
                .that()
                .resideOutsideOfPackages("org.hito.workflow..", "..process..", "org.hito.form..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.camunda..")
                .check(classes);
    }

    @Test
    void theFormModuleUsesOnlyTheFeelLibraryOfCamunda() {
        noClasses()
                .that()
                .resideInAPackage("org.hito.form..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("org.camunda..").and(resideOutsideOfPackage("org.camunda.feel..")))
                .check(classes);
    }

    @Test
    void theFormModuleIsPure() {
        noClasses()
                .that()
                .resideInAPackage("org.hito.form..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework.web..", "org.springframework.jdbc..")
                .check(classes);
    }

    @Test
    void onlyOneClassReadsTheMachinesClock() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(SystemTime.class)
                .should()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(java.time.Clock.class, "systemUTC")
                .orShould()
                .callMethod(java.time.LocalDate.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(classes);
    }
}
