package org.hito.dashboard.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** What the list and the overview tell the director of a new initiative. */
@HitoTest
class InitiativePagesTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    private CreationFixture.Stage stage;

    @BeforeEach
    void register() {
        stage = creation.registered();
    }

    @Test
    void dimensionsThatDoNotApplyShareOneLine() {
        assertThat(text(overview(), "health-panel", "dl"))
                .isEqualTo("Cronograma Al día No aplica Plan anual Indicadores Financiación Proyectos abiertos");
    }

    @Test
    void annullingItsObstacleAndMarkingAsATrialAreInAMenu() {
        assertThat(text(overview(), "record-menu", "div")).startsWith("Anular Marcar como prueba");

        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);

        assertThat(text(overview(), "record-menu", "div"))
                .startsWith("No se puede anular")
                .contains("Ver esos registros Marcar como prueba");
    }

    @Test
    void listsSayWhatBecameOfTheMilestone() {
        assertThat(page("/initiatives")).doesNotContain("Hito 1:");

        creation.completeAllSteps(stage);
        assertThat(page("/initiatives")).contains("Hito 1: En votación");

        creation.council(stage, Vote.RETURN);
        assertThat(page("/initiatives")).contains("Hito 1: Devuelto");
        assertThat(page("/")).contains("Hito 1: Devuelto");
    }

    @Test
    void theListCountsTheStepsOfTheRunningPhase() {
        assertThat(page("/initiatives")).contains("0 de 6 pasos");

        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        creation.work(stage);

        assertThat(page("/initiatives")).contains("1 de 8 pasos").doesNotContain("de 6 pasos");
    }

    private String overview() {
        return page("/initiatives/" + stage.initiative());
    }

    private String page(String path) {
        return new Api(mvc, as).page(stage.director(), path);
    }

    private static String text(String html, String cssClass, String tag) {
        String start = "class=\"" + cssClass + "\">";
        assertThat(html).contains(start);
        String content = html.split(start, 2)[1].split("</" + tag + ">", 2)[0];
        return content.replaceAll("(<[^>]+>|\\s)+", " ").strip();
    }
}
