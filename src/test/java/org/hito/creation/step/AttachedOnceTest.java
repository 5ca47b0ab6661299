package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the form for an initiative's starting hypothesis: a supporting study needs to be attached only once, and its
 * publication date must not be in the future.
 */
@HitoTest
class AttachedOnceTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Stage stage;

    @BeforeEach
    void aHypothesisIsToBeFormulated() {
        stage = fixture.registered();
        fixture.workUntil(stage, "formulate-hypothesis");
    }

    @Test
    void aFileAttachedToAnAnalysisCountsAsEvidenceAndIsOfferedInTheNextStep() {
        String study = fixture.upload(stage);
        fixture.work(stage, data -> {
            data.remove("evidence");
            analysis(data).putArray("document").add(study);
        });
        fixture.workUntil(stage, "assess-environment");
        String task = fixture.open(stage).get(0).id();

        String page = Answer.of(mvc, 200, get("/tasks/" + task).with(as.visitor(stage.director())));

        assertThat(List.of("businessCapacity", "institutionalCapacity", "politicalWill", "marketDynamics"))
                .allSatisfy(it -> assertThat(page)
                        .contains("<input type=\"checkbox\" class=\"form-check-input\" name=\"" + it
                                + "Evidence\" value=\"" + study));
    }

    @Test
    void evidenceIsRequiredWhenNoFileIsAttached() {
        assertThat(refused(data -> {
                    data.remove("evidence");
                    data.path("analyses").forEach(it -> ((ObjectNode) it).remove("document"));
                }))
                .isEqualTo("evidence required");
    }

    @Test
    void aFuturePublicationDateIsRejectedAndTodayIsAccepted() {
        LocalDate today = TestClock.today();

        assertThat(refused(data ->
                        analysis(data).put("published", today.plusDays(2).toString())))
                .isEqualTo("analyses[0].published max");
        assertThat(fixture.work(stage, data -> analysis(data).put("published", today.toString())))
                .isEqualTo("formulate-hypothesis");
    }

    private static ObjectNode analysis(ObjectNode data) {
        return (ObjectNode) data.path("analyses").get(0);
    }

    private String refused(Consumer<ObjectNode> change) {
        FieldError error = catchThrowableOfType(FormInvalid.class, () -> fixture.work(stage, change))
                .fieldErrors()
                .get(0);
        return error.field() + " " + error.code();
    }
}
