package org.hito.initiative;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that an unknown status written into the database breaks no page, and that auditors are shown the change. */
@HitoTest
class UnknownStateTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    Environment environment;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @CsvSource({
        "initiative, phase, id, MOBILISATION",
        "initiative, status, id, IN_CREATION",
        "initiative_milestone, status, initiative, PENDING"
    })
    void unknownStoredStateStillRendersPagesAndRejectsCommandsWithAMessage(
            String table, String column, String key, String was) {
        Stage stage = fixture.registered();
        UUID id = stage.initiative();
        String change = "UPDATE %s SET %s = '%%s' WHERE %s = '%s' AND %2$s = '%%s'".formatted(table, column, key, id);
        asOwner(change.formatted("NONE_OF_THEM", was));
        String page = "/initiatives/" + id;
        try {
            assertThat(page(fixture.person("auditor", "AUDITOR"), page))
                    .contains("NONE_OF_THEM", "En el historial figura");
            for (String it : List.of("", "/history", "/dossier", "/actors", "/council", "/projects", "/diagram")) {
                assertThat(page(stage.director(), page + it)).as(it).doesNotContain("NONE_OF_THEM");
            }
            assertThat(page(stage.director(), "/")).isNotEmpty();
            Answer.of(mvc, 200, get("/api" + page).with(as.person(stage.director())));
            assertThat(Answer.of(
                            mvc,
                            409,
                            post("/api" + page + "/hold")
                                    .with(as.person(stage.director()))
                                    .locale(Locale.forLanguageTag("es"))
                                    .contentType(MediaType.APPLICATION_JSON)
                                    .content("{\"grounds\":\"Se espera\"}")))
                    .contains("fuera de Hito");
        } finally {
            asOwner(change.formatted(was, "NONE_OF_THEM"));
        }
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)).locale(Locale.forLanguageTag("es")));
    }

    private void asOwner(String change) {
        SingleConnectionDataSource source = new SingleConnectionDataSource(
                environment.getRequiredProperty("spring.flyway.url"),
                environment.getRequiredProperty("spring.flyway.user"),
                environment.getRequiredProperty("spring.flyway.password"),
                true);
        try {
            assertThat(new JdbcTemplate(source).update(change)).isPositive();
        } finally {
            source.destroy();
        }
    }
}
