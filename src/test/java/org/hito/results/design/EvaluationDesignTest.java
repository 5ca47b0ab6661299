package org.hito.results.design;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that the team writes the evaluation design, that the initiative's readers can read it, and that earlier versions
 * remain.
 */
@HitoTest
class EvaluationDesignTest {

    private static final String DESIGN = """
            {"data":{"initiativeWhat":"%s","initiativeCriteria":"Que dure","initiativeBaseline":"Doce talleres","initiativeLevel":"%s",
              "clusterWhat":"El empleo","clusterCriteria":"Que dure","clusterBaseline":"Doce talleres","clusterLevel":"FINAL"}}
            """;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Test
    void designIsVersionedAndOnlyTheTeamCanChangeIt() {
        Stage stage = fixture.registered();
        String design = "/api/initiatives/" + stage.initiative() + "/evaluation-design";
        UUID adviser = fixture.adviser(stage);
        Answer.of(mvc, 404, get(design).with(as.person(adviser)));

        write(200, design, stage.director(), "Las ruedas de negocios", "IMMEDIATE");
        write(200, design, stage.director(), "La certificación de talleres", "INTERMEDIATE");
        write(403, design, adviser, "Otra cosa", "FINAL");
        write(422, design, stage.director(), "Las ferias", "SOMEDAY");

        String versions = Answer.of(mvc, 200, get(design + "/versions").with(as.person(adviser)));
        assertThat(JsonPath.<List<String>>read(versions, "$[*].initiative.what"))
                .containsExactly("La certificación de talleres", "Las ruedas de negocios");
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/initiatives/" + stage.initiative() + "/results/design")
                                .with(as.visitor(adviser))
                                .accept("text/html")))
                .contains(
                        "La certificación de talleres", "resultados intermedios", "Ningún indicador llega", "Versión 1")
                .doesNotContain("/design/change");
        Answer.of(mvc, 404, get(design).with(as.person(fixture.registered().director())));
    }

    private void write(int status, String design, UUID person, String what, String level) {
        Answer.of(
                mvc,
                status,
                put(design)
                        .contentType("application/json")
                        .content(DESIGN.formatted(what, level))
                        .with(as.person(person)));
    }
}
