package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Follows one answer from its draft through a correction to its submission. */
@HitoTest
class AnswerVersionsSearchTest {

    private static final String STEP = "formulate-hypothesis";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void theTeamFindsTheCurrentAnswerAndTheCouncilWhatWasSubmitted() {
        Api api = new Api(mvc, as);
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String dossier = "/initiatives/" + stage.initiative() + "/dossier";
        String current = dossier + "?phase=MOBILISATION#" + STEP;
        String submitted = dossier + "?phase=MOBILISATION&round=1#" + STEP;
        BiFunction<UUID, String, List<String>> urls = (user, word) ->
                api.get(user, "/api/search?type=answer&q=" + word).findValuesAsString("url");

        new StepsClient(api, stage).draft(STEP, Map.of("hypothesis", "Exportar mangostino"));
        assertThat(urls.apply(director, "mangostino")).isEmpty();

        fixture.workOn(stage, STEP, it -> it.put("hypothesis", "Exportar arazá"));
        assertThat(urls.apply(director, "araza")).containsExactly(current);

        String correction = "/api" + dossier + "/" + STEP + "/correction";
        ObjectNode answers = (ObjectNode) api.get(director, correction).path("data");
        answers.put("hypothesis", "Exportar copoazú").put("correctionGrounds", "Es otra fruta");
        api.call(200, director, "POST " + correction, Map.of("data", answers));
        assertThat(urls.apply(director, "araza")).isEmpty();
        assertThat(urls.apply(director, "copoazu")).containsExactly(current);

        fixture.completeAllSteps(stage);
        assertThat(urls.apply(director, "copoazu"))
                .as("all versions are one result")
                .singleElement()
                .asString()
                .doesNotContain("round=");
        assertThat(urls.apply(fixture.chair(stage), "copoazu")).containsExactly(submitted);
        assertThat(urls.apply(fixture.chair(stage), "araza")).isEmpty();
        assertThat(urls.apply(fixture.person("outsider", "DIRECTOR"), "copoazu"))
                .isEmpty();
    }
}
