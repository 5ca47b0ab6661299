package org.hito.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.council.round.CouncilFixture;
import org.hito.council.rule.CouncilRule;
import org.hito.finance.MoneyFixture;
import org.hito.form.FormInvalid;
import org.hito.form.FormSchema;
import org.hito.operation.continuity.Backing;
import org.hito.platform.servlet.HandlerParameters;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.form.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the same validation of text, numbers and dates applies to forms, commands and controllers. */
@HitoTest
class InputRulesTest {

    private static final Pattern SECRET_NAME = Pattern.compile("password|current|token|secret|credential");

    record Values(
            int count,
            @Nullable Long size,
            boolean open,
            @Nullable LocalDate day) {}

    @Autowired
    ApplicationContext context;

    @Autowired
    Commands commands;

    @Autowired
    InputChecks checks;

    @Autowired
    FormSubmission submission;

    @Autowired
    CouncilFixture councils;

    @Autowired
    JsonMapper json;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mapping;

    @Test
    void everyTextOfEveryCommandIsChecked() {
        int texts = 0;
        for (Class<?> type : inputTypes()) {
            for (RecordComponent field : type.getRecordComponents()) {
                if (field.getType() != String.class) {
                    continue;
                }
                Object pasted = input(type, field, "a\u0007\u202eb");
                if (HandlerParameters.isVerbatim(field)) {
                    assertThat(checks.checked("test", pasted)).isSameAs(pasted);
                    assertThat(InputValues.cleaned(pasted)).isSameAs(pasted);
                    continue;
                }
                assertThat(field.getName()).as(type.getName()).doesNotMatch(SECRET_NAME);
                assertThat(errors(() -> checks.checked("test", pasted))).containsExactly(field.getName() + " type");
                assertThat(InputValues.cleaned(pasted)).isEqualTo(input(type, field, "ab"));
                assertThat(checks.checked("test", input(type, field, "\u200b\u00a0")))
                        .isEqualTo(input(type, field, ""));
                texts++;
            }
        }
        assertThat(texts).isGreaterThan(100);
    }

    @Test
    void noControllerGetsACleanedPassword() {
        assertThat(mapping.getHandlerMethods().values().stream()
                        .filter(it -> it.hasMethodAnnotation(PostMapping.class))
                        .flatMap(it -> Stream.of(it.getMethod().getParameters()))
                        .filter(it -> it.isAnnotationPresent(RequestParam.class))
                        .filter(it -> SECRET_NAME.matcher(it.getName()).matches()))
                .isNotEmpty()
                .allMatch(HandlerParameters::isVerbatim);
    }

    @Test
    void pagesCleanTextAndTheApiRejectsIt() {
        MoneyFixture money = new MoneyFixture(context);
        String page = "/comments/projects/" + money.project();

        assertThat(money.post(422, "/api" + page, Map.of("text", "\u200b")).findValuesAsString("code"))
                .containsExactly("required");
        assertThat(money.post(422, "/api" + page, Map.of("text", "a\u001bb")).findValuesAsString("code"))
                .containsExactly("type");
        money.send(302, page, "text", "\u202aLlamar\u0007\u202c\u000bhoy");

        assertThat(money.get("/api" + page).findValuesAsString("text")).containsExactly("Llamar\nhoy");
    }

    @Test
    void aTitleIsOneLineAndAPasswordKeepsItsSpaces() {
        InputCheck check = checks.start("test", None.NONE);

        assertThat(check.line("title", "\u00a0Plan\r\nanual ", 20)).isEqualTo("Plan anual");
        assertThat(check.verbatim("password", " a\u200b ", 20)).isEqualTo(" a\u200b ");
    }

    @Test
    void aFractionIsNoInteger() {
        CouncilFixture.SubmittedMilestone council = councils.council(3);
        Api api = new Api(context.getBean(MockMvc.class), context.getBean(As.class));
        String route = "POST /api/bodies/" + council.body() + "/rules";

        JsonNode refused = api.call(400, council.admin(), route, Map.of("settings", Map.of("noticeDays", 2.9)));
        JsonNode made = api.call(201, council.admin(), route, Map.of("settings", Map.of("noticeDays", 2.0)));

        assertThat(refused.path("detail").asString()).contains("settings.noticeDays", "entero");
        assertThat(made.at("/settings/noticeDays").asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"count,2.9", "count,1e-1", "size,0.5", "open,2", "day,20270"})
    void jsonIsNeverConvertedToAnotherValue(String field, String number) {
        ObjectNode sent = json.createObjectNode().put("count", 1).put("open", 1);
        assertThat(json.readValue(sent.toString(), Values.class)).isEqualTo(new Values(1, null, true, null));

        sent.put(field, new BigDecimal(number));

        assertThatThrownBy(() -> json.readValue(sent.toString(), Values.class))
                .isInstanceOf(MismatchedInputException.class);
    }

    @Test
    void aCommandsPageAsksAboutADistantDate() {
        MoneyFixture money = new MoneyFixture(context);
        String pledge = money.pledge(80);
        String page = "/contributions/" + pledge + "/reschedule";
        LocalDate distant = money.today.plusYears(30);

        String asked = money.send(200, page, "due", distant, "grounds", MoneyFixture.GROUNDS);
        assertThat(money.contribution(pledge).toString()).doesNotContain(distant.toString());
        String doubt = HtmlUtils.htmlUnescape(
                asked.split("name=\"_warned\" value=\"")[1].split("\"")[0]);
        money.send(302, page, "due", distant, "grounds", MoneyFixture.GROUNDS, "_warned", doubt);

        assertThat(money.contribution(pledge).toString()).contains(distant.toString());
        assertThat(money.reschedule(200, pledge, distant.plusDays(1)).findValuesAsString("code"))
                .contains("DISTANT_DATE");
    }

    @Test
    void handWrittenPageAlsoWarnsAboutADistantDate() {
        MoneyFixture money = new MoneyFixture(context);
        context.getBean(JdbcClient.class)
                .sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(money.stage.initiative())
                .update();
        String page = "/initiatives/" + money.stage.initiative() + "/continuity";
        String kind = Backing.Kind.values()[0].name();

        assertThat(money.send(200, page, "kind", kind, "name", "Plan 2090", "ends", money.today.plusYears(30)))
                .contains("Verifique el año", "name=\"_warned\"", "action=\"" + page + "\"");
        assertThat(money.page(page)).doesNotContain("Plan 2090");
    }

    @Test
    void aFormRejectsAnImpossibleDateUnlessItIsStoredOrHistoricalOrTheChambersOwn() {
        assertThat(accept("record-deal", "day", "1979-12-31", null)).containsExactly("day min");
        assertThat(accept("record-deal", "day", "1980-01-01", null)).isEmpty();
        assertThat(accept("record-deal", "day", "1900-01-01", "1900-01-01")).isEmpty();
        assertThat(accept("freeze-baseline", "baselineDate", "1950-01-01", null))
                .isEmpty();
        assertThat(accept("record-deal", "born", "1950-01-01", null)).isEmpty();
        assertThat(errors(() -> {
                    InputCheck check = checks.start("test", None.NONE);
                    check.anyDay("end", "1979-12-31");
                    check.validate();
                }))
                .containsExactly("end min");
    }

    /** Submits a copy of a form that has one date field and no properties. */
    private List<String> accept(String form, String key, String day, @Nullable String stored) {
        FormSchema schema = FormSchema.read(form + ".form", """
                {"id":"%s","type":"default","components":[
                  {"type":"datetime","subtype":"date","key":"%s","dateLabel":"Día"}]}
                """.formatted(form, key));
        return errors(() -> submission.accept(
                schema,
                json.createObjectNode().put(key, day),
                json.createObjectNode().put(key, stored),
                null));
    }

    private static List<String> errors(Runnable check) {
        try {
            check.run();
            return List.of();
        } catch (FormInvalid invalid) {
            return invalid.fieldErrors().stream()
                    .map(it -> it.field() + " " + it.code())
                    .toList();
        }
    }

    private List<Class<?>> inputTypes() {
        return commands.all().stream()
                .filter(it -> it.command() instanceof InputCommand)
                .<Class<?>>map(it -> InputReader.parameter(it).getParameterType())
                // A rule validates itself, so it cannot be made from one field.
                .filter(it -> it != CouncilRule.class)
                .toList();
    }

    private static Object input(Class<?> type, RecordComponent field, String text) {
        RecordComponent[] fields = type.getRecordComponents();
        return BeanUtils.instantiateClass(
                BeanUtils.getResolvableConstructor(type),
                Stream.of(fields)
                        .map(it -> it.getName().equals(field.getName()) ? text : null)
                        .toArray());
    }
}
