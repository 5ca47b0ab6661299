package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that exported lists of organisations and people can be imported again, and that doing so changes nothing. */
@DemoTest
class ExportRoundTripTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/actors.csv?",
                "/actors.csv?excel=true",
                "/actors.xlsx?",
                "/initiatives/{id}/enrolments?export=xlsx"
            })
    void exportedOrganisationListsAreRecognisedOnImport(String path) throws Exception {
        for (String language : List.of("es", "en")) {
            byte[] file = download("director", path.replace("{id}", initiative()), language);

            assertAllRegistered(path.contains("csv") ? "list.csv" : "list.xlsx", file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void exportedPeopleListImportsNoNewPeople(String language) throws Exception {
        assertNobodyIsNew("people.xlsx", download("admin", "/people?export=xlsx", language));
    }

    @Test
    void dataExportTablesImportNoNewOrganisationsOrPeople() throws Exception {
        byte[] export = mvc.perform(get("/api/community/export.zip").with(as.person("admin")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();

        assertAllRegistered("organisation.csv", entry(export, "csv/organisation.csv"));
        assertNobodyIsNew("person.csv", entry(export, "csv/person.csv"));
    }

    /** An initiative has its own record of each actor's link and municipality, which may differ from the register. */
    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void exportedParticipantsImportAsUnchangedOrAsCorrections(String language) throws Exception {
        byte[] file = download("director", "/initiatives/" + initiative() + "/actors?export=xlsx", language);

        JsonNode read = upload("director", "/api/actor-imports", "actors.xlsx", file);

        assertThat(read.path("unused")).as("only the status").hasSize(1);
        assertThat(read.path("unchanged").asInt())
                .isPositive()
                .isEqualTo(read.path("lines").asInt() - read.path("corrections").asInt());
    }

    private String initiative() {
        return jdbc.sql(
                        "SELECT id::text FROM initiative WHERE name LIKE '%Energía Eléctrica' ORDER BY reference LIMIT 1")
                .query(String.class)
                .single();
    }

    private void assertAllRegistered(String name, byte[] file) {
        JsonNode read = upload("director", "/api/actor-imports?kind=FIRM", name, file);

        assertThat(read.path("left")).isEmpty();
        assertThat(read.path("unchanged").asInt())
                .as("%s", read)
                .isPositive()
                .isEqualTo(read.path("lines").asInt());
    }

    private void assertNobodyIsNew(String name, byte[] file) {
        JsonNode read = upload("admin", "/api/invitation-lists", name, file);

        assertThat(read.path("known")).isNotEmpty();
        assertThat(read.path("ready")).isEmpty();
        assertThat(read.path("wrong")).isEmpty();
    }

    private byte[] download(String user, String path, String language) throws Exception {
        return mvc.perform(get(path).header("Accept-Language", language).with(as.visitor(user)))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
    }

    private JsonNode upload(String user, String path, String name, byte[] file) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        mvc,
                        201,
                        multipart(path)
                                .file(new MockMultipartFile("file", name, null, file))
                                .with(as.person(user))));
    }

    private static byte[] entry(byte[] archive, String name) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry it = zip.getNextEntry(); it != null; it = zip.getNextEntry()) {
                if (it.getName().equals(name)) {
                    return zip.readAllBytes();
                }
            }
        }
        throw new AssertionError("The export has no " + name);
    }
}
