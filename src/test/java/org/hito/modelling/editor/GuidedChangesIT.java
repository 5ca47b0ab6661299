package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.modelling.release.ModelRelease;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

/** Tests the model editor's form-based changes to processes, forms and decision tables, using plain HTTP form posts. */
@AtDepth(Depth.THOROUGH)
class GuidedChangesIT extends ReleaseTestBase {

    private static final String FORM = "forms/council/verify-condition.form";
    private static final String TABLE = "bpmn/creation/phase-readiness.dmn";
    private static final String PROCESS = "bpmn/creation/phase-strategy.bpmn";
    private static final String ENGLISH = "i18n/forms_en.properties";

    @Autowired
    DraftTexts texts;

    @Autowired
    AnswerConditions conditions;

    private ModelRelease draft;

    @BeforeEach
    void startDraft() {
        draft = draft(Map.of());
    }

    @Test
    void aQuestionIsRewordedInBothLanguages() throws Exception {
        send(
                change(
                        FORM,
                        "decision",
                        "label=¿Se <b>cumplió</b>?",
                        "labelEnglish=Was it met?",
                        "required=true",
                        "options[0].label=Cumplida",
                        "options[0].labelEnglish=Met",
                        "options[1].label=Pendiente"),
                302);

        assertThat(send(get("/preview", FORM).header("Accept-Language", "es"), 200))
                .contains("¿Se &lt;b&gt;cumplió", "Cumplida");
        assertThat(send(get("/preview", FORM).header("Accept-Language", "en"), 200))
                .contains("Was it met?", "Pendiente");
        assertThat(releases.problems(draft)).isEmpty();
    }

    @Test
    void aQuestionBecomesOptionalUnlessHitoNeedsItsAnswer() throws Exception {
        String vision = "forms/creation/define-vision.form";
        send(change(vision, "vision", "label=Visión"), 302);

        assertThat(file(vision)
                        .schema()
                        .orElseThrow()
                        .field("vision")
                        .orElseThrow()
                        .required())
                .isFalse();
        assertThat(releases.problems(draft)).isEmpty();

        String actors = "forms/creation/identify-actors.form";

        assertThat(send(change(actors, "actors.name", "label=Nombre"), 422)).contains("form-errors", "Nombre");
        assertThat(file(actors).isOwn()).isFalse();
    }

    @Test
    void unchangedEnglishIsKeptWhenTheSpanishChanges() throws Exception {
        send(
                change(
                        FORM,
                        "grounds",
                        "label=¿Qué quedó pendiente?",
                        "labelEnglish=What is missing?",
                        "required=true"),
                302);

        assertThat(text(ENGLISH)).isEqualTo("council.verify-condition.grounds=What is missing?\n");
    }

    @Test
    void bothSidesOfAThresholdChangeTogether() throws Exception {
        send(
                change(
                        TABLE,
                        "1-1",
                        "value=5",
                        "rules[0].description=Cinco",
                        "rules[1].description=Pocas",
                        "rules[2].description=Solas"),
                302);

        assertThat(file(TABLE).xml().all("rule"))
                .extracting(it -> ModelXml.text(it, "text"))
                .startsWith(">= 5", "< 5", ">= 5");
        assertThat(releases.problems(draft)).isEmpty();
    }

    @Test
    void anEqualNumberInAnUnrelatedRuleStays() throws Exception {
        String status = "bpmn/operation/initiative-status.dmn";

        send(change(status, "1-2", "value=7", "rules[0].description=Hito vencido"), 302);

        assertThat(text(status)).containsOnlyOnce("&gt; 7").contains("&gt; 30<");
        assertThat(releases.problems(draft)).isEmpty();
    }

    @Test
    void aStepCanDependOnAnAnswerOfAnAddedStep() throws Exception {
        send(step("UserTask_MapCluster", "name=Estimar costos", "who=director", "condition=ALWAYS"), 302);
        send(
                step(
                        "UserTask_DefineVision",
                        "name=Revisar costos",
                        "who=@" + as.view("professional").username(),
                        "dueDays=5",
                        "condition=costoTotal >=",
                        "limit=500.000"),
                302);

        assertThat(releases.problems(draft)).isEmpty();
        assertThat(text(PROCESS))
                .contains(
                        "${costoTotal &gt;= 500000}",
                        "≥ 500.000",
                        "camunda:dueDate=\"P5D\"",
                        "camunda:assignee=\"professional\"");
        assertThat(send(get("/preview", PROCESS).param("element", "UserTask_RevisarCostos"), 200))
                .contains("Revisar costos", "Indique el costo.", "costoTotal2");
        assertThat(conditions.after(file(PROCESS), "UserTask_MapCluster"))
                .isNotEmpty()
                .noneMatch(it -> it.expression().startsWith("costoTotal"));
    }

    @Test
    void aRequestIsCreatedFromTheTemplateAndChangedByEveryGuidedForm() throws Exception {
        String request = "bpmn/requests/request-patrocinio.bpmn";
        String startForm = "forms/requests/request-patrocinio-start.form";
        assertThat(send(MockMvcRequestBuilders.get(draft.path() + "/edit"), 200))
                .contains("/edit/request")
                .containsPattern("(?s)file-other.*council-approval.bpmn")
                .doesNotContainPattern("(?s)council-approval.bpmn.*file-other");
        send(MockMvcRequestBuilders.get(draft.path() + "/edit/request"), 200);
        var creation = MockMvcRequestBuilders.post(draft.path() + "/edit/request")
                .param("_action", "save")
                .param("name", "Patrocinio")
                .param("starters", "professional", "secretary")
                .param("review", "ALWAYS")
                .param("who", "director")
                .param("vote", "ABOVE");
        send(creation, 422);
        send(creation.param("voteLimit", "5000000"), 302);

        assertThat(text(request)).contains("${amount &gt; 5000000 || councilReturned}", "professional,secretary");
        assertThat(send(get("/edit/elements", request), 200)).contains("change=limit", "change=remove", startForm);
        send(get("/preview", request).param("element", "StartEvent_Requested"), 200);
        assertThat(send(get("/edit/elements", startForm), 200)).contains("change=new-question");

        guided(startForm, "", "new-question", "label=Clase", "type=LIST", "options=Feria\nCongreso");
        guided(request, "", "starters", "starters=director");
        guided(request, "Flow_ToVote", "limit", "value=800.000");
        assertThat(text(request)).contains("${amount &gt; 800000 || councilReturned}");
        guided(request, "Flow_ToVote", "limit", "value=$ 8 millones");
        assertThat(text(request)).contains("${amount &gt; 8000000 || councilReturned}");
        guided(
                request,
                "UserTask_Review",
                "step",
                "name=Visar",
                "instructions=Vise.",
                "who=secretary",
                "condition=ALWAYS",
                "review=true");
        guided(request, "UserTask_Visar", "reassign", "who=chair", "dueDays=2");
        guided(request, "UserTask_Visar", "move", "after=CallActivity_Vote");
        guided(request, "UserTask_Visar", "remove");

        assertThat(releases.problems(draft)).isEmpty();
        assertThat(text(startForm)).contains("CONGRESO");
        assertThat(releases.ownFiles(draft.id())).doesNotContainKey("forms/requests/visar.form");
    }

    private void guided(String name, String element, String change, String... fields) throws Exception {
        send(get("/edit/change", name).param("element", element).param("change", change), 200);
        send(change(name, element, fields).param("change", change), 302);
    }

    @Test
    void invalidInputIsShownAgainAndChangesNothing() throws Exception {
        assertThat(send(step("UserTask_MapCluster", "name=Mi paso", "who=nobody", "condition=true"), 422))
                .contains("form-errors", "Mi paso");
        send(post("/edit", PROCESS, "version=" + texts.version(file(PROCESS)), "content=<broken"), 400);
        send(get("/edit/change", PROCESS).param("element", "StartEvent_PhaseStarted"), 404);
        send(get("/edit", ENGLISH), 404);

        assertThat(releases.ownFiles(draft.id())).isEmpty();
    }

    @Test
    void aStaleChangeIsRejectedWithItsInputButOtherFilesDoNotConflict() throws Exception {
        var stale = change(FORM, "grounds", "label=Segunda redacción", "required=true");
        var otherFile = step("UserTask_MapCluster", "name=Estimar costos", "who=director", "condition=ALWAYS");
        send(change(FORM, "grounds", "label=Primera redacción", "required=true"), 302);

        assertThat(send(stale, 409)).contains("Primera redacción", "value=\"Segunda redacción\"");
        send(otherFile, 302);

        assertThat(text(FORM)).contains("Primera redacción");
    }

    @Test
    void theEnglishOfARemovedStepIsRemovedToo() throws Exception {
        send(
                step(
                        "UserTask_MapCluster",
                        "name=Estimar costos",
                        "nameEnglish=Estimate costs",
                        "who=director",
                        "condition=ALWAYS"),
                302);
        assertThat(texts.english(file(PROCESS))).containsValue("Estimate costs");

        send(post("/edit", PROCESS, "version=" + texts.version(file(PROCESS)), "content=" + shipped(PROCESS)), 200);

        assertThat(texts.english(file(PROCESS))).doesNotContainValue("Estimate costs");
    }

    @Test
    void aNewTableOnlyLacksAProcessThatUsesIt() throws Exception {
        send(post("/edit/new", PROCESS, "title=Nivel de riesgo", "table=true"), 302);

        assertThat(file("bpmn/creation/nivel-de-riesgo.dmn").title()).isEqualTo("Nivel de riesgo");
        assertThat(releases.problems(draft)).extracting(ModelFault::key).containsExactly("dmn-unused");
    }

    @Test
    void damagedUploadsDoNotBreakTheStartPage() throws Exception {
        draft = draft(Map.of(PROCESS, "<broken", FORM, "[]"));

        send(MockMvcRequestBuilders.get(draft.path() + "/edit").header("Accept-Language", "en"), 200);
        send(get("/edit/elements", PROCESS), 400);
        send(get("/edit/elements", FORM), 400);
    }

    @Test
    void onlyAdministratorsEditAndOnlyDrafts() throws Exception {
        for (String user : List.of("auditor", "director")) {
            for (String path : List.of("/edit", "/edit/change", "/edit/new")) {
                assertThat(mvc.perform(post(path, FORM).with(as.visitor(user)))
                                .andReturn()
                                .getResponse()
                                .getStatus())
                        .isIn(403, 404);
            }
        }
        draft = releases.active();
        send(change(FORM, "grounds", "label=Otra"), 409);
    }

    private MockHttpServletRequestBuilder step(String after, String... fields) {
        return change(PROCESS, after, fields)
                .param("instructions", "Indique el costo.")
                .param("questions[0].label", "Costo total")
                .param("questions[0].type", "NUMBER")
                .param("questions[0].required", "true");
    }

    private MockHttpServletRequestBuilder change(String name, String element, String... fields) {
        return post("/edit/change", name, fields)
                .param("element", element)
                .param("_action", "save")
                .param("_version", texts.version(file(name)));
    }

    private MockHttpServletRequestBuilder post(String path, String name, String... fields) {
        var request = MockMvcRequestBuilders.post(draft.path() + path).param("file", name);
        Stream.of(fields).map(it -> it.split("=", 2)).forEach(it -> request.param(it[0], it[1]));
        return request;
    }

    private MockHttpServletRequestBuilder get(String path, String name) {
        return MockMvcRequestBuilders.get(draft.path() + path).param("file", name);
    }

    private String send(MockHttpServletRequestBuilder request, int status) throws Exception {
        var response =
                mvc.perform(request.with(as.visitor("admin"))).andReturn().getResponse();
        assertThat(response.getStatus()).isEqualTo(status);
        return response.getContentAsString();
    }

    private DraftFile file(String name) {
        return new DraftFile(name, releases.ownFiles(draft.id()));
    }

    private String text(String name) {
        return new String(file(name).content(), UTF_8);
    }
}
