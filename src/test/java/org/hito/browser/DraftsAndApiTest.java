package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.Objects;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A director's program writes a task through the API while a colleague writes on its page. */
@HitoTest
class DraftsAndApiTest {

    private static final String HIS_TEXT = "Hay suelos volcánicos";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    FormEntries entries;

    private CreationFixture.Stage stage;
    private String task;
    private FormTab his;

    @BeforeEach
    void openTheTask() {
        stage = creation.registered();
        UUID colleague = creation.member(stage, "PROFESSIONAL");
        task = "/tasks/" + creation.open(stage).get(0).id();
        his = new FormTab(mvc, as.visitor(colleague), task);
    }

    @Test
    void aCompletionMustKeepAColleaguesAnswer() {
        his.type("whyHere", HIS_TEXT).autosave();

        assertThat(send(409, complete(), answers())).contains("whyHere", "If-Match");
        send(409, complete().header("If-Match", "*"), answers());
        assertThat(draft().path("whyHere").asString()).isEqualTo(HIS_TEXT);

        send(200, complete(), answers().put("whyHere", HIS_TEXT));
        assertThat(submitted().path("whyHere").asString()).isEqualTo(HIS_TEXT);
    }

    @Test
    void aStaleTagIsRefusedAndACurrentOneReplacesTheDraft() throws Exception {
        String read = tag();
        his.type("whyHere", HIS_TEXT).autosave();
        ObjectNode mine = answers();

        send(412, complete().header("If-Match", read), mine);
        assertThat(draft().path("whyHere").asString()).isEqualTo(HIS_TEXT);

        send(200, complete().header("If-Match", tag()), mine);
        assertThat(submitted().path("whyHere").asString()).isEqualTo("Hay puerto");
    }

    @Test
    void herOwnDraftNeedsNoTag() {
        new FormTab(mvc, as.visitor(stage.director()), task)
                .type("whyHere", "Hay carretera")
                .autosave();
        his.open(task).type("hypothesis", "El café de altura").autosave();

        send(200, complete(), answers());

        assertThat(submitted().path("whyHere").asString()).isEqualTo("Hay puerto");
    }

    @Test
    void aColleaguesRowsMayMoveButNotBeLeftOut() {
        his.press("add:products");
        his.type("products[0].product", "Cacao").autosave();
        ObjectNode mine = answers();
        assertThat(send(409, complete(), mine)).contains("products.product");
        mine.putArray("products").addObject().put("product", "Panela");

        assertThat(send(409, complete(), mine)).contains("products.product");

        mine.withArray("products").addObject().put("product", "Cacao");
        send(200, complete(), mine);
    }

    @Test
    void draftsOfTasksAndStepsFollowTheSameRule() throws Exception {
        his.type("whyHere", HIS_TEXT).autosave();
        String step = "/api/initiatives/" + stage.initiative() + "/steps/formulate-hypothesis/draft";
        ObjectNode other = JsonNodeFactory.instance.objectNode().put("whyHere", "Hay puerto");

        send(409, put("/api" + task + "/draft"), answers());
        send(409, patch(step), other);
        send(204, patch(step), answers().without("whyHere"));
        assertThat(draft().path("whyHere").asString()).isEqualTo(HIS_TEXT);

        send(204, put("/api" + task + "/draft").header("If-Match", tag()), other);
        assertThat((Object) draft()).isEqualTo(other);
    }

    @Test
    void repeatingAColleaguesAnswersInADraftDoesNotMakeThemHers() {
        his.press("add:products");
        his.type("whyHere", HIS_TEXT).type("products[0].product", "Cacao").autosave();
        ObjectNode both = answers().put("whyHere", HIS_TEXT);
        both.withArray("products").addObject().put("product", "Panela");
        both.withArray("products").addObject().put("product", "Cacao");

        send(204, put("/api" + task + "/draft"), both);
        send(204, patch("/api/initiatives/" + stage.initiative() + "/steps/formulate-hypothesis/draft"), both);

        assertThat(send(409, complete(), answers())).contains("whyHere", "products.product");
        assertThat(his.open(task).value("products[1].product")).isEqualTo("Cacao");
        both.withArray("products").remove(0);
        send(200, complete(), both);
    }

    @Test
    void aTextThatIsTooLongForTheApiIsDiscardedOnlyOnRequest() throws Exception {
        his.type("whyHere", "Suelos. ".repeat(1300)).autosave();

        assertThat(send(409, complete().header("If-Match", tag()), answers()))
                .contains("confirmation-required", "DRAFT_TEXT_DISCARDED", "whyHere");
        assertThat(his.open(task).value("whyHere")).startsWith("Suelos.");

        send(200, complete().queryParam("confirm", "DRAFT_TEXT_DISCARDED"), answers());
    }

    @Test
    void aTextThatAwaitsAChoiceIsNotDiscardedUnasked() throws Exception {
        FormTab hers = new FormTab(mvc, as.visitor(stage.director()), task);
        his.type("whyHere", HIS_TEXT).autosave();
        hers.type("whyHere", "Hay puerto").autosave();

        assertThat(send(409, complete().header("If-Match", tag()), answers())).contains("DRAFT_TEXT_DISCARDED");
        assertThat(hers.open(task).text("draft-review")).contains(HIS_TEXT);
    }

    private ObjectNode answers() {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("hypothesis", "El café de altura")
                .put("whyHere", "Hay puerto");
        data.putArray("evidence").add(creation.upload(stage));
        return data;
    }

    private MockHttpServletRequestBuilder complete() {
        return post("/api" + task + "/complete");
    }

    private String send(int status, MockHttpServletRequestBuilder request, ObjectNode data) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), "{\"data\":" + data + "}");
    }

    private String tag() throws Exception {
        return Objects.requireNonNull(mvc.perform(get("/api" + task + "/form").with(as.person(stage.director())))
                .andReturn()
                .getResponse()
                .getHeader("ETag"));
    }

    private JsonNode draft() {
        return new Api(mvc, as).get(stage.director(), "/api" + task + "/form").path("data");
    }

    private JsonNode submitted() {
        return entries.newest(stage.initiative(), "formulate-hypothesis")
                .orElseThrow()
                .data();
    }
}
