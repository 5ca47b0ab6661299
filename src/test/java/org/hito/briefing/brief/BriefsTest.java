package org.hito.briefing.brief;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.List;
import java.util.function.Consumer;
import org.hito.council.comparison.ValueDifference;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

@HitoTest
class BriefsTest {

    private static final String SUBMIT = "submit-milestone";

    @Autowired
    CreationFixture fixture;

    @Autowired
    Briefs briefs;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void theVoteOnAResubmissionShowsWhatChanged() {
        CreationFixture.Stage stage = fixture.registered();
        submit(stage, "Aprobar el hito con diez empresas.");
        assertThat(brief(stage).resubmitted()).isFalse();
        fixture.council(stage, Vote.RETURN);
        submit(stage, "Aprobar el hito con <b>doce</b> empresas.");

        assertThat(brief(stage).changes())
                .filteredOn(it -> it.after().contains("doce"))
                .extracting(ValueDifference::before)
                .containsExactly("Aprobar el hito con diez empresas.");
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/rounds/" + fixture.openRound(stage).id()).with(as.visitor(fixture.chair(stage)))))
                .containsSubsequence(
                        "con <del>diez</del> empresas",
                        "<ins>&lt;b&gt;doce",
                        "Observaciones de la decisión anterior",
                        "Respuesta: ",
                        "Solicitud al consejo",
                        "id=\"ballot\"");
    }

    @Test
    void theBriefNamesTheGapsThatTheChecksFound() {
        CreationFixture.Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);

        assertThat(brief(stage).summary())
                .flatExtracting(Brief.Section::lines)
                .extracting(Brief.Line::text)
                .anyMatch(it -> it.startsWith("No hay entidades públicas") && it.contains("0 entidades públicas"))
                .anyMatch(it -> it.startsWith("No hay instituciones académicas"))
                .contains("4 de 4 condiciones del entorno medias o altas");
    }

    @Test
    void aSubmittedDossierIsFoldedExceptForPrinting() {
        CreationFixture.Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        String dossier = "/initiatives/" + stage.initiative() + "/dossier";

        assertThat(Answer.of(mvc, 200, get(dossier).with(as.visitor(fixture.chair(stage)))))
                .containsSubsequence(
                        "<p class=\"small\">", "<details class=\"act\">", "Respuestas completas", "dossier-answers");
        assertThat(Answer.of(mvc, 200, get(dossier + "/print").with(as.visitor(fixture.chair(stage)))))
                .contains("dossier-answers")
                .doesNotContain("<details class=\"act\">");
    }

    @Test
    void aReturnedMotionIsComparedWithItsNextVersionButAnApprovedOneIsNot(
            @Autowired PutToVote putToVote, @Autowired Community community) {
        CreationFixture.Stage stage = fixture.registered();
        Consumer<String> propose = text -> fixture.as(
                stage.director(),
                () -> community.inTransaction(() -> putToVote.execute(new Question(
                        fixture.initiative(stage).body(),
                        MatterType.MOTION,
                        stage.initiative(),
                        null,
                        1,
                        "Feria",
                        text,
                        List.of(),
                        List.of(),
                        stage.director()))));
        propose.accept("Cuesta 92.000.000 COP.");
        fixture.council(stage, Vote.RETURN);
        propose.accept("Cuesta 46.000.000 COP.");

        assertThat(brief(stage).summary())
                .filteredOn(Brief.Section::warning)
                .flatExtracting(Brief.Section::lines)
                .extracting(Brief.Line::text)
                .containsExactly("antes 92.000.000 COP; ahora 46.000.000 COP");

        fixture.council(stage, Vote.APPROVE);
        propose.accept("Cuesta 1.000 COP.");
        assertThat(brief(stage).resubmitted()).isFalse();
    }

    @Test
    void aHalvedPledgeIsFlagged() {
        CreationFixture.Stage stage = fixture.registered();
        for (int phase = 1; phase < 3; phase++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workUntil(stage, "secure-resources");
        pledge(stage, "secure-resources", 92_000_000);
        fixture.council(stage, Vote.RETURN);
        fixture.workOn(stage, "answer-remarks", data -> data.putArray("reopen").add("secure-resources"));
        pledge(stage, fixture.openSteps(stage).get(0), 46_000_000);

        String page = Answer.of(
                mvc, 200, get("/rounds/" + fixture.openRound(stage).id()).with(as.visitor(fixture.chair(stage))));

        assertThat(page)
                .containsSubsequence(
                        "<del>92.000.000</del>", "brief is-warning", "antes 92.000.000", "ahora 46.000.000");
    }

    private void pledge(CreationFixture.Stage stage, String step, int amount) {
        fixture.workOn(stage, step, data -> ((ObjectNode) data.path("cash").get(0)).put("amount", amount));
        fixture.completeAllSteps(stage);
    }

    private void submit(CreationFixture.Stage stage, String request) {
        fixture.workUntil(stage, SUBMIT);
        fixture.workOn(stage, SUBMIT, data -> data.put("request", request));
    }

    private Brief brief(CreationFixture.Stage stage) {
        return fixture.as(
                fixture.chair(stage),
                () -> briefs.of(fixture.openRound(stage).item().id()));
    }
}
