package org.hito.workflow.task.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class ReleaseClaimedTaskTest {

    private static final Map<String, String> GROUNDS = Map.of("grounds", "Está de vacaciones");

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private Stage stage;
    private String page;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = fixture.registered();
        page = "/initiatives/" + stage.initiative();
    }

    @Test
    void theDirectorGivesAClaimedTaskBackToItsOtherHolders() {
        UUID absent = fixture.member(stage, "PROFESSIONAL");
        String task = fixture.open(stage).get(0).id();
        String release = "POST /api/tasks/" + task + "/release";
        api.call(409, stage.director(), release, GROUNDS);
        api.call(200, absent, "POST /api/tasks/" + task + "/claim", null);
        assertThat(api.get(stage.director(), "/api" + page + "/claimed-tasks")
                        .at("/items/0/may/0")
                        .asString())
                .isEqualTo("release");
        assertThat(api.page(stage.director(), page)).contains(task + "/release");
        assertThat(api.page(absent, page)).doesNotContain(task + "/release");
        api.call(404, fixture.member(stage, "SECRETARY"), release, GROUNDS);
        api.call(404, fixture.registered().director(), release, GROUNDS);
        api.call(422, stage.director(), release, Map.of("grounds", " "));

        api.call(204, stage.director(), release, GROUNDS);

        assertThat(api.page(absent, "/inbox")).contains("La dirección liberó la tarea «Formular la hipótesis»");
        assertThat(api.page(stage.director(), page + "/history"))
                .contains("liberó la tarea «Formular la hipótesis»", "Está de vacaciones");
        fixture.workOn(stage, "formulate-hypothesis");
    }

    @Test
    void aVoteIsNeverReleased() {
        fixture.completeAllSteps(stage);
        UUID chair = fixture.chair(stage);
        String task = "POST /api/tasks/"
                + fixture.open(new Stage(chair, stage.initiative(), stage.client()))
                        .get(0)
                        .id();
        api.call(200, chair, task + "/claim", null);

        assertThat(api.call(409, stage.director(), task + "/release", GROUNDS)
                        .path("detail")
                        .asString())
                .contains("personal");
    }
}
