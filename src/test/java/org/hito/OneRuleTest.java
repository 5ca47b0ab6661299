package org.hito;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.MainClasses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.web.context.request.RequestContextHolder;

/** Pages and the API follow the same rules, so only the classes that shape a response may know which of them is calling. */
@TestInstance(Lifecycle.PER_CLASS)
class OneRuleTest {

    private static final Pattern TESTS_FOR_THE_API =
            Pattern.compile("(startsWith|equals|contains|matches)\\(\\s*(\\w+ \\+ )?(\"/api/?\"|API\\b)");

    /** They read the session, a header or a transport field, or keep something until the request ends. */
    private static final Set<String> READ_THE_REQUEST = Set.of(
            "AccessAuditWriter",
            "AuditDifferences",
            "CamundaProcesses",
            "EntityTags",
            "FilesOnPages",
            "FormVersion",
            "IdentityChecks",
            "ProxySetupCheck",
            "RequestPersonCache",
            "SentRowIds",
            "UnavailableTasks",
            "UnconfirmedWarnings");

    private final JavaClasses classes = MainClasses.read();

    @Test
    void onlyClassesThatShapeAResponseTestForAnApiPath() throws IOException {
        List<String> testing = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (TESTS_FOR_THE_API.matcher(Files.readString(file)).find()) {
                    testing.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }

        assertThat(testing)
                .containsExactlyInAnyOrder(
                        "AsOfRoutes",
                        "DemoStartupFilter",
                        "IdempotencyInterceptor",
                        "IntegrityWarningAdvice",
                        "JsonAcceptFilter",
                        "ProblemRenderer",
                        "TomcatErrors");
    }

    @Test
    void onlyErrorResponsesAskForTheCallersFormat() {
        noClasses()
                .that()
                .resideOutsideOfPackages("org.hito.platform.rejection")
                .and()
                .doNotHaveSimpleName("SignInEntryPoint")
                .should()
                .callMethodWhere(describe(
                        "it is prefersJson", (JavaMethodCall it) -> it.getName().equals("prefersJson")))
                .check(classes);
    }

    @Test
    void rulesDoNotReachForTheCurrentRequest() {
        noClasses()
                .that()
                .resideOutsideOfPackage("org.hito.platform..")
                .and(describe("are not listed", (JavaClass it) -> !READ_THE_REQUEST.contains(it.getSimpleName())))
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(RequestContextHolder.class)
                .because("a rule gets its input as arguments, whichever way the request came")
                .check(classes);
    }
}
