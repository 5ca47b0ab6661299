package org.hito.initiative.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that only auditors can open a withdrawn file, except that a council can still open one that was submitted to
 * it.
 */
@HitoTest
class DocumentWithdrawalTest {

    private static final String NAME = "nomina-secreta.txt";
    private static final String CONTENT = "Salarios confidenciales";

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
    void onlyAuditorsOpenAWithdrawnFileOrReadItsName() throws Exception {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String file = upload(stage);
        String initiative = "/initiatives/" + stage.initiative();
        String before = "?at=" + clock.instant();
        assertThat(page(200, director, initiative + "/history")).contains(NAME);
        assertThat(page(200, director, "/documents/" + file + "/details"))
                .contains(NAME, "/records/document/" + file + "/annul");
        assertThat(page(200, director, "/records/document/" + file + "/annul")).doesNotContain("ya forma parte");
        assertThat(proof(director, initiative)).contains(NAME, CONTENT);

        withdraw(404, fixture.chair(stage), file);
        withdraw(403, auditor, file);
        withdraw(200, director, file);
        withdraw(409, director, file);

        for (String path : List.of("/documents/" + file, "/api/documents/" + file, "/documents/" + file + before)) {
            assertThat(page(404, director, path)).contains("se retir").doesNotContain(NAME);
            assertThat(page(200, auditor, path)).isEqualTo(CONTENT);
        }
        for (String path : List.of(
                "/",
                initiative,
                initiative + "/history",
                initiative + "/history" + before,
                "/api" + initiative + "/history",
                "/search?q=nomina")) {
            assertThat(page(200, director, path)).as(path).doesNotContain(NAME);
        }
        assertThat(page(200, director, "/documents/" + file + "/details"))
                .contains("Archivo retirado", "Era de otra empresa")
                .doesNotContain(NAME);
        assertThat(page(200, auditor, "/documents/" + file + "/details")).contains(NAME);
        assertThat(page(200, auditor, initiative + "/history")).contains(NAME, "retiró un archivo");
        assertThat(proof(director, initiative)).doesNotContain(NAME, CONTENT, "files/" + file);
        assertThat(records.findAll())
                .filteredOn(it -> it.ids().containsValue(file))
                .isEmpty();
    }

    @Test
    void aCouncilStillOpensAFileOfItsDossier() throws Exception {
        Stage stage = fixture.registered();
        UUID chair = fixture.chair(stage);
        fixture.completeAllSteps(stage);
        String file = jdbc.queryForObject("""
                SELECT d.id::text FROM document d JOIN creation_dossier c ON c.initiative = d.initiative
                WHERE c.content LIKE '%' || d.id || '%' AND d.initiative = ? LIMIT 1
                """, String.class, stage.initiative());
        String dossier = "/initiatives/" + stage.initiative() + "/dossier?phase=MOBILISATION&round=1";
        String before = "&at=" + clock.instant();
        assertThat(page(200, stage.director(), "/records/document/" + file + "/annul"))
                .contains("ya forma parte");

        withdraw(403, chair, file);
        withdraw(200, stage.director(), file);

        page(200, chair, "/api/documents/" + file);
        for (String path : List.of(dossier, dossier + before)) {
            assertThat(page(200, chair, path))
                    .contains("Huella verificada", "Archivo retirado", "/documents/" + file + "/details");
        }
        assertThat(page(200, chair, "/documents/" + file + "/details"))
                .contains("aún pueden abrirlo")
                .doesNotContain("Era de otra empresa");

        // as if the dossier had been submitted after the withdrawal
        String move = "UPDATE annulment SET at = at + ?::interval WHERE record = ?::uuid";
        jdbc.update(move, "-1 day", file);
        page(404, chair, "/api/documents/" + file);
        jdbc.update(move, "1 day", file);
    }

    private String upload(Stage stage) throws Exception {
        String body = mvc.perform(multipart("/api/documents")
                        .file(new MockMultipartFile("file", NAME, "text/plain", CONTENT.getBytes(UTF_8)))
                        .param("initiative", stage.initiative().toString())
                        .with(as.person(stage.director())))
                .andReturn()
                .getResponse()
                .getContentAsString();
        return JsonPath.read(body, "$.id");
    }

    private void withdraw(int status, UUID person, String file) throws Exception {
        mvc.perform(post("/api/records/document/" + file + "/annul")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"grounds\":\"Era de otra empresa\"}")
                        .with(as.person(person)))
                .andExpect(status().is(status));
    }

    /** The names and contents of all files of the proof. */
    private String proof(UUID person, String initiative) throws Exception {
        StringBuilder text = new StringBuilder();
        byte[] bytes = open(200, person, "/api" + initiative + "/proof.zip").getContentAsByteArray();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                text.append(entry.getName()).append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        return text.toString();
    }

    private String page(int status, UUID person, String path) throws Exception {
        return open(status, person, path).getContentAsString(UTF_8);
    }

    private MockHttpServletResponse open(int status, UUID person, String path) throws Exception {
        MockHttpServletResponse response = mvc.perform(get(URI.create(path))
                        .with(path.startsWith("/api") ? as.person(person) : as.visitor(person))
                        .locale(Locale.forLanguageTag("es")))
                .andReturn()
                .getResponse();
        assertThat(response.getStatus()).as(path).isEqualTo(status);
        return response;
    }
}
