package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that step durations are correct, and that only users who may see the work can read them. */
@HitoTest
class StepDurationsTest {

    private static final String FIRST = "$.steps[?(@.element == 'UserTask_FormulateHypothesis')]";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void completedStepReportsItsDurationAndAnOpenStepCountsAsWaiting() {
        Stage stage = fixture.registered();
        String times = "/api/initiatives/" + stage.initiative() + "/times?model=phase-mobilisation";
        String before = read(200, stage.director(), times);
        assertThat(JsonPath.<List<Integer>>read(before, FIRST + ".waiting")).containsExactly(1);
        assertThat(JsonPath.<List<Object>>read(before, FIRST + ".medianSeconds"))
                .containsExactly((Object) null);

        clock.advance(Duration.ofDays(5));
        fixture.workOn(stage, "formulate-hypothesis");

        String after = read(200, stage.director(), times);
        assertThat(JsonPath.<List<Integer>>read(after, FIRST + ".cases")).containsExactly(1);
        assertThat(JsonPath.<List<Integer>>read(after, FIRST + ".waiting")).containsExactly(0);
        assertThat(JsonPath.<List<Integer>>read(after, FIRST + ".longestSeconds"))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(Duration.ofSeconds(it)).isBetween(Duration.ofDays(5), Duration.ofDays(6)));
        String page = read(
                200,
                stage.director(),
                "/initiatives/" + stage.initiative()
                        + "/diagram/times/cases?model=phase-mobilisation&element=UserTask_FormulateHypothesis");
        assertThat(page).contains("5 días").contains("/steps/UserTask_FormulateHypothesis");
        assertThat(read(
                        200,
                        stage.director(),
                        "/initiatives/" + stage.initiative() + "/diagram/times.csv?model=phase-mobilisation"))
                .contains("\"Formular la hipótesis\",\"1\",\"5.0\"");
    }

    @Test
    void auditorsSeeAllDurationsAndDirectorsOnlyThoseOfTheirInitiatives() {
        Stage stage = fixture.registered();
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String all = read(200, auditor, "/api/audit/times");
        assertThat(JsonPath.<List<Integer>>read(all, "$.steps[?(@.element == 'CallActivity_Mobilisation')].waiting"))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it).isPositive());
        read(404, auditor, "/api/audit/times?model=no-such-model");

        for (String path : List.of("/api/audit/times", "/audit/times", "/audit/times/cases", "/audit/times.csv")) {
            read(403, stage.director(), path);
        }
        UUID other = fixture.registered().director();
        for (String path : List.of("/times", "/diagram/times", "/diagram/times/cases", "/diagram/times.csv")) {
            String address = "/initiatives/" + stage.initiative() + path;
            read(404, other, path.equals("/times") ? "/api" + address : address);
        }
    }

    private String read(int status, UUID person, String path) {
        try {
            MockHttpServletResponse answer = mvc.perform(
                            get(path).with(path.startsWith("/api") ? as.person(person) : as.visitor(person)))
                    .andReturn()
                    .getResponse();
            String content = answer.getContentAsString(StandardCharsets.UTF_8);
            assertThat(answer.getStatus()).as(path + ": " + content).isEqualTo(status);
            return content;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
