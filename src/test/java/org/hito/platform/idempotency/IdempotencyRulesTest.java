package org.hito.platform.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.hito.command.CommandHandler;
import org.hito.platform.Secret;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Rules that keep every POST route, including future ones, within the idempotency mechanism. */
@HitoTest
class IdempotencyRulesTest {

    private static final Pattern SECRET_LOOKING =
            Pattern.compile("(?i).*(token|secret|password|link|url|path|address)|current");

    /** Fields that look like secrets but are not. A webhook's URL is only hashed, so that another URL gives 409. */
    private static final Set<String> HARMLESS = Set.of(
            "AddCommunityRequest.address",
            "CommunityJson.address",
            "CorrectedRecord.path",
            "EnrolmentChoiceRequest.chainLink",
            "FormValue.path",
            "KeptRecord.path",
            "NetworkPages.address",
            "Reason.url",
            "PublicPage.joinUrl",
            "Rescheduled.url",
            "Step.url",
            "Submission.url",
            "WebhookChange.url",
            "WebhookRequest.url",
            "WebhookPages.url");

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    HandlerTraits traits;

    @Autowired
    IdempotencyInterceptor interceptor;

    @Autowired
    MockMvc mvc;

    @Test
    void everyPostOfTheApiChecksItsKey() {
        assertThat(posts())
                .filteredOn(it -> it.path.startsWith("/api/"))
                .hasSizeGreaterThan(150)
                .allSatisfy(route -> {
                    var request = new MockHttpServletRequest("POST", route.path);
                    request.setAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE, route.path);
                    request.addHeader(Idempotency.HEADER, " ");
                    assertThatThrownBy(
                                    () -> interceptor.preHandle(request, new MockHttpServletResponse(), route.handler))
                            .hasMessage("problem.bad-idempotency-key");
                    assertThat(route.response().toString())
                            .as("only JSON that is returned on the request's thread can be replayed")
                            .doesNotContainPattern(
                                    "byte\\[]|\\bResource\\b|Streaming|Emitter|Deferred|Callable|Future");
                });
    }

    @Test
    @AtDepth(Depth.CI)
    void everyPostOfTheApiDocumentsItsKey() {
        JsonNode paths = JsonMapper.shared()
                .readTree(Answer.of(mvc, 200, get("/v3/api-docs")))
                .path("paths");

        assertThat(paths.valueStream().filter(it -> it.has("post")))
                .isNotEmpty()
                .allSatisfy(it -> {
                    assertThat(it.at("/post/parameters").findValuesAsString("name"))
                            .containsOnlyOnce(Idempotency.HEADER);
                    assertThat(it.at("/post/responses").has("409")).isTrue();
                });
    }

    @Test
    void fieldsThatLookLikeSecretsAreMarked() {
        Set<String> unmarked = new TreeSet<>();
        Set<Class<?>> seen = new HashSet<>();
        for (Post route : posts()) {
            if (route.path.startsWith("/api/")) {
                collect(route.response(), seen, unmarked);
            } else if (traits.alwaysRuns(route.handler)) {
                continue;
            }
            for (MethodParameter input : traits.inputs(route.handler)) {
                String name = input.getParameter().getName();
                if (input.hasParameterAnnotation(RequestParam.class)
                        && isUnmarked(name, input.getParameterType(), input.getParameter())) {
                    unmarked.add(route.handler.getBeanType().getSimpleName() + "." + name);
                }
                collect(ResolvableType.forMethodParameter(input), seen, unmarked);
            }
        }

        assertThat(unmarked)
                .as("add @Secret, or list the field as harmless")
                .isNotEmpty()
                .isSubsetOf(HARMLESS);
    }

    private static void collect(ResolvableType type, Set<Class<?>> seen, Set<String> unmarked) {
        Arrays.stream(type.getGenerics())
                .filter(it -> !it.hasUnresolvableGenerics())
                .forEach(it -> collect(it, seen, unmarked));
        Class<?> raw = type.toClass();
        if (raw.isRecord() && seen.add(raw)) {
            for (RecordComponent field : raw.getRecordComponents()) {
                if (isUnmarked(field.getName(), field.getType(), field)) {
                    unmarked.add(raw.getSimpleName() + "." + field.getName());
                }
                collect(ResolvableType.forType(field.getGenericType()), seen, unmarked);
            }
        }
    }

    private static boolean isUnmarked(String name, Class<?> type, AnnotatedElement field) {
        return (type == String.class || type == URI.class)
                && SECRET_LOOKING.matcher(name).matches()
                && !field.isAnnotationPresent(Secret.class);
    }

    private record Post(String path, HandlerMethod handler) {
        ResolvableType response() {
            return handler.getBean() instanceof CommandHandler command
                    ? ResolvableType.forType(command.definition().responseType())
                    : ResolvableType.forMethodReturnType(handler.getMethod());
        }
    }

    private List<Post> posts() {
        return mappings.getHandlerMethods().entrySet().stream()
                .filter(it -> it.getKey().getMethodsCondition().getMethods().contains(RequestMethod.POST))
                .flatMap(it -> it.getKey().getPatternValues().stream().map(path -> new Post(path, it.getValue())))
                .toList();
    }
}
