package org.hito.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Checks that every HTTP route that changes data belongs to a {@code Command}, or is annotated with the reason why it
 * does not.
 */
@HitoTest
class CommandRoutesTest {

    private static final Set<NotACommand.Reason> BROWSER_ONLY =
            Set.of(NotACommand.Reason.SIGN_IN, NotACommand.Reason.FORM_SUPPORT);

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    Commands commands;

    @Autowired
    MessageSource messages;

    @Autowired
    DeployedForms forms;

    @Test
    void everyWriteRouteIsACommandOrSaysWhyNot() {
        Set<String> declared = commands.all().stream()
                .flatMap(it -> Stream.of(it.page(), it.api()))
                .filter(Objects::nonNull)
                .map(Route::toString)
                .collect(Collectors.toSet());
        Map<String, HandlerMethod> routes = routes();
        // The controller of a custom page may serve it under a second path.
        Set<HandlerMethod> ofCommands = declared.stream().map(routes::get).collect(Collectors.toSet());
        List<String> unexplained = new ArrayList<>();
        routes.forEach((route, handler) -> {
            if (!route.startsWith("GET ")
                    && handler.getBeanType().getPackageName().startsWith("org.hito")
                    && !(handler.getBean() instanceof CommandHandler)
                    && !ofCommands.contains(handler)
                    && exemption(handler) == null) {
                unexplained.add(route + " " + handler);
            }
        });

        assertThat(unexplained).isEmpty();
        assertThat(routes.keySet()).as("custom pages need a controller").containsAll(declared);
    }

    @Test
    void pageWriteRoutesWithoutACommandHaveAnApiEquivalent() {
        Map<String, HandlerMethod> routes = routes();
        List<String> equivalents = new ArrayList<>();
        routes.forEach((route, handler) -> {
            NotACommand exemption = exemption(handler);
            if (route.startsWith("POST ")
                    && !route.startsWith("POST /api/")
                    && exemption != null
                    && !BROWSER_ONLY.contains(exemption.value())) {
                equivalents.add(exemption.api().isEmpty() ? route.replace("POST ", "POST /api") : exemption.api());
            }
        });

        assertThat(equivalents).isNotEmpty().isSubsetOf(routes.keySet());
    }

    @Test
    void destructiveCommandsAskFirstUnlessTheyAreEasilyUndone() {
        assertThat(commands.all())
                .filteredOn(it -> !it.type().isAnnotationPresent(Irreversible.class))
                .extracting(it -> it.type().getSimpleName())
                .filteredOn(
                        it -> it.matches(
                                "(CallOff|Cancel|Close|Discard|Drop|End|Erase|Merge|Remove|Reset|Retire|Revoke|Waive|Withdraw|WriteOff)[A-Z].*"))
                .containsExactlyInAnyOrder(
                        "RemoveCommunity", "RemoveGuest", "RemoveAgendaDocument", "RetireGoal", "WithdrawProposal");
    }

    @Test
    void everyConfirmationNamesItsActionAndItsEffect(@Autowired ApplicationContext context) {
        assertThat(context.getBeanNamesForAnnotation(Irreversible.class))
                .isNotEmpty()
                .allSatisfy(bean -> {
                    String key = context.findAnnotationOnBean(bean, Irreversible.class)
                            .value();
                    assertThat(messages.getMessage(key, null, null, Locale.ENGLISH))
                            .isNotBlank();
                    assertThat(messages.getMessage(key + ".effect", null, null, Locale.ENGLISH))
                            .isNotBlank();
                });
    }

    @Test
    void operationIdsAreUnique() {
        assertThat(commands.all())
                .isNotEmpty()
                .extracting(CommandDefinition::operationId)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void theTextsOfEveryCommandExist(String language) {
        Locale locale = Locale.forLanguageTag(language);

        assertThat(commands.all().stream()
                        .flatMap(CommandRoutesTest::messageKeys)
                        .filter(it -> !it.isEmpty()))
                .isNotEmpty()
                .allSatisfy(key -> assertThat(messages.getMessage(key, null, null, locale))
                        .as(key)
                        .isNotNull());
    }

    @Test
    void everyFormCommandHasItsForm() {
        assertThat(commands.all())
                .filteredOn(it -> it.command() instanceof FormCommand)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(
                                forms.latest(it.route().name()).schema().id())
                        .isEqualTo(it.route().name()));
    }

    private static Stream<String> messageKeys(CommandDefinition<?, ?> command) {
        CommandForm form = command.type().getAnnotation(CommandForm.class);
        String notice = command.route().notice();
        return form == null || command.page() == null || command.route().customPage()
                ? Stream.of(notice)
                : Stream.of(
                        notice,
                        form.title(),
                        form.lead(),
                        form.backLabel(),
                        form.button().isEmpty() ? form.title() + ".do" : form.button());
    }

    private static NotACommand exemption(HandlerMethod handler) {
        NotACommand onMethod = handler.getMethodAnnotation(NotACommand.class);
        return onMethod != null
                ? onMethod
                : AnnotatedElementUtils.findMergedAnnotation(handler.getBeanType(), NotACommand.class);
    }

    private Map<String, HandlerMethod> routes() {
        Map<String, HandlerMethod> routes = new TreeMap<>();
        mappings.getHandlerMethods().forEach((info, handler) -> {
            for (RequestMethod method : info.getMethodsCondition().getMethods()) {
                info.getPatternValues().forEach(path -> routes.put(method + " " + path, handler));
            }
        });
        return routes;
    }
}
