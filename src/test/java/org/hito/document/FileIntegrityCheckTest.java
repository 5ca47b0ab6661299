package org.hito.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that a file with one changed byte is not served, and that no dossier containing it is reported as intact. */
@HitoTest
class FileIntegrityCheckTest {

    private static final String EQUAL = "Huella verificada";
    private static final String DIFFERS = "La huella no coincide";

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    RecordCheck records;

    @Autowired
    Clock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aTamperedFileIsDetectedEvenIfItsStoredHashIsUpdated() throws Exception {
        Stage stage = fixture.registered();
        UUID chair = fixture.chair(stage);
        fixture.completeAllSteps(stage);
        String dossier = "/initiatives/" + stage.initiative() + "/dossier?phase=MOBILISATION&round=1";
        assertThat(page(200, chair, dossier)).contains(EQUAL).doesNotContain(DIFFERS);
        String file = jdbc.queryForObject("""
                SELECT d.id::text FROM document d JOIN creation_dossier c ON c.initiative = d.initiative
                WHERE c.content LIKE '%' || d.id || '%' AND d.initiative = ? LIMIT 1
                """, String.class, stage.initiative());
        page(200, chair, "/documents/" + file);

        String before = "&at=" + clock.instant();
        jdbc.update("UPDATE document SET content = set_byte(content, 12, 65) WHERE id = ?::uuid", file);
        assertThat(page(409, chair, "/documents/" + file)).contains("ya no es el archivo que se adjunt");
        assertThat(records.last())
                .as("whoever comes upon it finds it for everybody")
                .anyMatch(it -> it.ids().containsValue(file));
        assertThat(page(200, chair, dossier))
                .contains(DIFFERS, "cambiado despu")
                .doesNotContain(EQUAL);

        assertThat(page(200, chair, dossier + before)).contains(DIFFERS).doesNotContain(EQUAL);
        assertThat(page(409, chair, "/documents/" + file))
                .contains("Este archivo no se puede descargar")
                .doesNotContain("cambios parciales");

        jdbc.update("UPDATE document SET sha256 = encode(sha256(content), 'hex') WHERE id = ?::uuid", file);
        page(409, chair, "/api/documents/" + file);
        assertThat(page(200, chair, dossier)).contains(DIFFERS).doesNotContain(EQUAL);
        assertThat(page(200, stage.director(), "/api/initiatives/" + stage.initiative() + "/dossier"))
                .contains("\"intact\":false")
                .doesNotContain("\"intact\":true");

        jdbc.update("DELETE FROM document WHERE id = ?::uuid", file);
        assertThat(page(200, chair, dossier))
                .contains(DIFFERS, "se eliminó fuera de Hito")
                .doesNotContain(EQUAL);
    }

    private String page(int status, UUID person, String path) throws Exception {
        MockHttpServletResponse answer = mvc.perform(get(java.net.URI.create(path))
                        .with(path.startsWith("/api") ? as.person(person) : as.visitor(person))
                        .locale(java.util.Locale.forLanguageTag("es")))
                .andReturn()
                .getResponse();
        assertThat(answer.getStatus()).as(path).isEqualTo(status);
        return answer.getContentAsString(StandardCharsets.UTF_8);
    }
}
