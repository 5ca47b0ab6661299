package org.hito.briefing.brief;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationScene;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class BriefsTest {

    private static final String SUBMIT = "submit-milestone";

    @Autowired
    CreationScene scene;

    @Autowired
    Briefs briefs;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void theVoteOnAResubmissionShowsWhatChanged() {
        CreationScene.Stage stage = scene.registered();
        submit(stage, "Aprobar el hito con diez empresas.");
        assertThat(brief(stage).resubmitted()).isFalse();
        scene.council(stage, Vote.RETURN);
        submit(stage, "Aprobar el hito con <b>doce</b> empresas.");

        assertThat(brief(stage).changes())
                .filteredOn(it -> it.after().contains("doce"))
                .extracting(Brief.Change::before)
                .containsExactly("Aprobar el hito con diez empresas.");
        assertThat(Answer.of(
                        mvc, 200, get("/rounds/" + scene.openRound(stage).id()).with(as.visitor(scene.chair(stage)))))
                .containsSubsequence(
                        "Observaciones de la decisión anterior",
                        "Respuesta: ",
                        "con diez empresas",
                        "&lt;b&gt;doce",
                        "id=\"ballot\"");
    }

    @Test
    void theBriefNamesTheGapsThatTheChecksFound() {
        CreationScene.Stage stage = scene.registered();
        scene.workUntilNothingWaits(stage);

        assertThat(brief(stage).summary())
                .flatExtracting(Brief.Section::lines)
                .extracting(Brief.Line::text)
                .contains(
                        "No hay entidades públicas entre los participantes.",
                        "No hay instituciones académicas entre los participantes.");
    }

    private void submit(CreationScene.Stage stage, String request) {
        scene.workUntil(stage, SUBMIT);
        scene.workOn(stage, SUBMIT, data -> data.put("request", request));
    }

    private Brief brief(CreationScene.Stage stage) {
        return scene.as(
                scene.chair(stage),
                () -> briefs.of(scene.openRound(stage).item().id()));
    }
}
