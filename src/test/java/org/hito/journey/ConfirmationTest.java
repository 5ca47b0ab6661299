package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.node.IntNode;

/** Checks that pages ask for confirmation before an irreversible action, without needing JavaScript. */
class ConfirmationTest extends ProjectJourney {

    private static final Pattern HIDDEN =
            Pattern.compile("<input type=\"hidden\" name=\"(?!_csrf)([^\"]+)\" value=\"([^\"]*)\"");
    private static final String GROUNDS = "Sin \"aliado\" <b>local</b>";

    @Test
    void cancellingAtAGateAsksFirst() {
        String id = propose(Map.of("screeningCost", IntNode.valueOf(2_000_000)));
        String task = "/tasks/" + tasks("director", id).get(0).path("id").asString();
        assertThat(submitPage(422, task, "_confirmed", "", "decision", "KILL"))
                .contains("Seguir adelante autoriza 2.000.000 pesos");

        String question = submitPage(200, task, "_confirmed", "", "decision", "KILL", "grounds", GROUNDS);
        assertThat(question).contains(">Sin &quot;aliado");

        assertThat(question).contains("¿Cancelar el proyecto?", "congelados").doesNotContain("<b>local");
        assertThat(project(id).path("status").asString()).isEqualTo("ACTIVE");
        assertThat(page("director", task)).as("the way back keeps the answers").contains("aliado");
        confirm(task, question);
        assertThat(project(id).path("status").asString()).isEqualTo("KILLED");
        assertThat(project(id).at("/decisions/0/grounds").asString()).isEqualTo(GROUNDS);
    }

    @Test
    void otherOptionsDoNotAsk() {
        String id = propose(Map.of());

        submitPage(
                302,
                "/tasks/" + tasks("director", id).get(0).path("id").asString(),
                "_confirmed",
                "",
                "decision",
                "GO",
                "grounds",
                GROUNDS);

        assertThat(project(id).path("gate").asString()).isEqualTo("G1");
    }

    @Test
    void anInputCommandAsksFirst() {
        String path = "/initiatives/" + initiative + "/withdraw";
        submitPage(404, "/initiatives/" + UUID.randomUUID() + "/withdraw", "_confirmed", "");

        String question = submitPage(200, path, "_confirmed", "", "grounds", GROUNDS);

        assertThat(player.tasks("director", initiative)).isNotEmpty();
        confirm(path, question);
        assertThat(player.tasks("director", initiative)).isEmpty();
    }

    @Test
    void aFormCommandAsksFirst() {
        String indicator = "/indicators/" + defineIndicator("Ventas", "%");
        String path = indicator + "/baseline";

        String question = submitPage(
                200,
                path,
                "_confirmed",
                "",
                "baseline",
                "7,25 %",
                "baselineDate",
                today(),
                "baselineSource",
                "Censo propio");

        assertThat(page("director", indicator)).doesNotContain("7,25");
        confirm(path, question);
        assertThat(page("director", indicator)).contains("7,25");
    }

    /** Sends what a double click on the button of the confirmation page sends. */
    private void confirm(String path, String page) {
        int start = page.indexOf("id=\"confirmation\"");
        String form = page.substring(start, page.indexOf("</form>", start));
        assertThat(form).contains("action=\"" + path + "\"", "name=\"_csrf\"", "name=\"_confirmed\" value=\"true\"");
        String[] fields = HIDDEN.matcher(form)
                .results()
                .flatMap(it -> Stream.of(it.group(1), HtmlUtils.htmlUnescape(it.group(2))))
                .toArray(String[]::new);
        submitPage(302, path, fields);
        submitPage(302, path, fields);
    }
}
