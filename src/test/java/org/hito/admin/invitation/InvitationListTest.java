package org.hito.admin.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;

/** Tests importing a realistic invitation list, with titles on top, extra columns and a few invalid rows. */
@HitoTest
class InvitationListTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void invalidRowsReportTheirErrorsAndValidRowsAreInvited() throws Exception {
        String mail = UUID.randomUUID() + "@ejemplo.org";
        String read = brought("""
                        Comisión regional;;;;
                        Nombres;Apellidos;Cargo;Correo institucional;Rol
                        Ana María;Ruiz;Gerente;%s;Directora, profesional
                        Luis;Mejía;Analista;luis(a)ejemplo.org;
                        Eva;Mora;Jefe;%s;
                        Iván;Soto;Jefe;;Tesorero
                        Rosa;Peña;;;Auditoría
                        Total: 5;;;;
                        """.formatted(mail, mail))
                .andExpect(status().isCreated())
                .andExpect(jsonPath("$.ready[*].displayName")
                        .value(org.hamcrest.Matchers.contains("Ana María Ruiz", "Rosa Peña")))
                .andExpect(jsonPath("$.ready[0].roles.length()").value(2))
                .andExpect(jsonPath("$.left[0].line").value(8))
                .andExpect(jsonPath("$.wrong[*].line").value(org.hamcrest.Matchers.contains(4, 5, 6)))
                .andExpect(jsonPath("$.wrong[1].errors[0].message").value(containsString("está en la fila 3")))
                .andExpect(jsonPath("$.wrong[2].errors[0].message").value(containsString("«Tesorero» no es un rol")))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
        String id = JsonPath.read(read, "$.id");
        mvc.perform(get("/invitations/lists/" + id).with(as.visitor("admin")))
                .andExpect(content().string(allOf(containsString("Crear 2 enlaces"), containsString("«Total: 5»"))));

        String links = mvc.perform(
                        post("/invitations/lists/" + id + "/send").with(csrf()).with(as.visitor("admin")))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
        assertThat(links.split("/invitation\\?token=")).hasSize(3);
        mvc.perform(post("/api/invitation-lists/" + id + "/send").with(as.person("admin")))
                .andExpect(status().isNotFound());

        brought("Nombre;Correo\nAna;" + mail + "\nROSA PEÑA;\n")
                .andExpect(jsonPath("$.known[*].displayName").value(org.hamcrest.Matchers.contains("Ana", "ROSA PEÑA")))
                .andExpect(jsonPath("$.ready").isEmpty());
    }

    @Test
    void uploaderMapsColumnsWithUnrecognisedHeadings() throws Exception {
        String read = brought("Quién;Dónde\nOfelia Rúa;Bogotá\n")
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
        String id = JsonPath.read(read, "$.id");
        mvc.perform(get("/invitations/lists/" + id).with(as.visitor("admin")))
                .andExpect(redirectedUrl("/imports/columns/" + id));
        mvc.perform(get("/imports/columns/" + id).with(as.visitor("admin")))
                .andExpect(content().string(containsString("No se identificó la columna de los nombres")));

        mvc.perform(post("/imports/columns/" + id)
                        .with(csrf())
                        .with(as.visitor("admin"))
                        .param("column.A", "NAME"))
                .andExpect(status().isFound());
        mvc.perform(get("/api/invitation-lists/" + id).with(as.person("admin")))
                .andExpect(jsonPath("$.ready[0].displayName").value("Ofelia Rúa"));
        mvc.perform(get("/api/invitation-lists/" + id).with(as.person("director")))
                .andExpect(status().isForbidden());
    }

    @Test
    void aSecondSheetIsNamedAndCanBeChosen() throws Exception {
        sample("second-sheet-people.xlsx", "")
                .andExpect(jsonPath("$.ready.length()").value(1))
                .andExpect(jsonPath("$.warnings[?(@.code == 'SHEET')].text").value(hasItem(containsString("Equipo"))));
        sample("second-sheet-people.xlsx", "?sheet=Equipo")
                .andExpect(jsonPath("$.ready[1].displayName").value("Olga Zuleta Mar"));
    }

    @ParameterizedTest
    @CsvSource({
        "hidden-row.xlsx,HIDDEN_ROW",
        "google-contacts.csv,FURTHER_ADDRESSES",
        "google-contacts.csv,UNUSED_COLUMN"
    })
    void warnsAboutHiddenRowsExtraAddressesAndUnusedColumns(String file, String code) throws Exception {
        sample(file, "").andExpect(jsonPath("$.warnings[*].code").value(hasItem(code)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "excel-97.xls",
                "html-saved-as.xls",
                "libreoffice.ods",
                "strict-ooxml.xlsx",
                "line-break-in-name.xlsx"
            })
    void readsEveryFormat(String file) throws Exception {
        sample(file, "?columns=NAME")
                .andExpect(jsonPath("$.ready").isNotEmpty())
                .andExpect(jsonPath("$.wrong").isEmpty());
    }

    @Test
    void aCallerMayAssignFourNameColumns() throws Exception {
        sample("four-name-columns.csv", "?columns=NAME,NAME,SURNAME,SURNAME,EMAIL")
                .andExpect(jsonPath("$.ready[0].displayName").value("Inés María Quiroga Peña"));
        sample("four-name-columns.csv", "?columns=NAME,ROLES,ROLES").andExpect(status().isBadRequest());
    }

    @Test
    void equalProblemsAreCountedAndARejectionKeepsTheList() throws Exception {
        String list = brought("Nombre;Rol\n" + "Nadia Sinrol;Tesorera\n".repeat(824))
                .andExpect(jsonPath("$.problems.length()").value(1))
                .andExpect(jsonPath("$.problems[0].count").value(824))
                .andReturn()
                .getResponse()
                .getHeader("Location");

        sample("unclosed-quote-actors.csv", "").andExpect(status().isBadRequest());
        mvc.perform(post(list + "/send").with(as.person("admin"))).andExpect(status().isConflict());

        assertThat(Answer.of(
                        mvc,
                        200,
                        get(list.replace("/api/invitation-lists", "/invitations/lists"))
                                .with(as.visitor("admin"))))
                .containsOnlyOnce("«Tesorera» no es un rol");
    }

    @Test
    void equalMailboxNamesGetNumberedUsernames() throws Exception {
        String box = "info" + UUID.randomUUID();
        String list = brought(
                        "Nombre;Correo\nUno Buzón;%1$s@a.example\nDos Buzón;%1$s@b.example\nTres Buzón;%1$s@c.example"
                                .formatted(box))
                .andReturn()
                .getResponse()
                .getHeader("Location");

        mvc.perform(post(list + "/send").with(as.person("admin")))
                .andExpect(jsonPath("$..username").value(org.hamcrest.Matchers.contains(box, box + 2, box + 3)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "email", "status", "date"})
    void invitationsAreSearchedFilteredAndSorted(String column) throws Exception {
        String name = "Zoila " + UUID.randomUUID();
        String list = brought("Nombre\n" + name).andReturn().getResponse().getHeader("Location");
        mvc.perform(post(list + "/send").with(as.person("admin"))).andExpect(status().isCreated());

        assertThat(invitations(name, "WAITING", column)).contains("1 registro", "/withdraw");
        assertThat(invitations(name, "EXPIRED", column)).doesNotContain("/withdraw");
    }

    private String invitations(String words, String state, String order) throws Exception {
        return mvc.perform(get("/invitations")
                        .queryParam("q", words)
                        .queryParam("status", state)
                        .queryParam("sort", order)
                        .header("Accept-Language", "es")
                        .with(as.visitor("admin")))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/invitations", "/people"})
    void anExportWithAClosedAccountInvitesNobodyAgain(String page, @Autowired JdbcTemplate jdbc) throws Exception {
        String name = "Zoila " + UUID.randomUUID();
        String list = brought("Nombre\n" + name).andReturn().getResponse().getHeader("Location");
        mvc.perform(post(list + "/send").with(as.person("admin"))).andExpect(status().isCreated());
        UUID person = jdbc.queryForObject("SELECT id FROM person WHERE display_name = ?", UUID.class, name);
        mvc.perform(delete("/api/invitations/{id}", person).with(as.person("admin")))
                .andExpect(status().is2xxSuccessful());

        byte[] export = mvc.perform(get(page + "?export=xlsx").with(as.visitor("admin")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();

        upload("export.xlsx", export, "")
                .andExpect(jsonPath("$.known[*].displayName").value(hasItem(name)));
    }

    @Test
    void theAddressOfAWithdrawnInvitationIsFreeForSomebodyElse(@Autowired JdbcTemplate jdbc) throws Exception {
        String mail = UUID.randomUUID() + "@ejemplo.org";
        String rows = "Nombre,Correo\n%s " + mail.substring(0, 8) + "," + mail;
        String list = brought(rows.formatted("Zoila")).andReturn().getResponse().getHeader("Location");
        mvc.perform(post(list + "/send").with(as.person("admin"))).andExpect(status().isCreated());
        brought(rows.formatted("Berta")).andExpect(jsonPath("$.known.length()").value(1));
        UUID person = jdbc.queryForObject("SELECT id FROM person WHERE email = ?", UUID.class, mail);

        mvc.perform(delete("/api/invitations/{id}", person).with(as.person("admin")))
                .andExpect(status().is2xxSuccessful());

        brought(rows.formatted("Berta")).andExpect(jsonPath("$.known.length()").value(0));
        brought(rows.formatted("Zoila")).andExpect(jsonPath("$.known.length()").value(1));
    }

    @Test
    void aListStoredByAnEarlierVersionStillOpens(@Autowired JdbcTemplate jdbc) throws Exception {
        UUID id = UUID.randomUUID();
        jdbc.execute("""
                CREATE TEMPORARY TABLE invitation_list AS
                SELECT '%s'::uuid AS id, id AS brought_by, 'lista.xlsx' AS file_name, past_change() AS at,
                  ARRAY['Cargo', 'Quién'] AS header, ARRAY['', 'NAME'] AS columns,
                  '[{"number":4,"cells":["a;\\"b","Úrsula Vélez"]}]' AS lines
                FROM person WHERE id = '%s';
                """.formatted(id, as.view("admin").id())
                + new ClassPathResource("db/migration/V1330__identity_lists_as_uploads.sql")
                        .getContentAsString(StandardCharsets.UTF_8));

        mvc.perform(get("/api/invitation-lists/" + id).with(as.person("admin")))
                .andExpect(jsonPath("$.ready[0].displayName").value("Úrsula Vélez"))
                .andExpect(jsonPath("$.ready[0].line").value(4));
    }

    @Test
    void anAnonymousFormGivesTheAddressesThatPeopleTyped() throws Exception {
        sample("microsoft-forms-anonymous.csv", "")
                .andExpect(jsonPath("$.wrong").isEmpty())
                .andExpect(jsonPath("$..email").value(hasItems("ines@example.org", "tomas@example.org")))
                .andExpect(jsonPath("$.warnings[*].code").value("UNUSED_COLUMN"));
    }

    @Test
    void asksWhichOfTwoColumnsHasTheAddress() throws Exception {
        byte[] file = "Nombre;Correo;Correo de contacto\nEva Rey;buzon.eva@example.org;eva.rey@example.org"
                .getBytes(StandardCharsets.UTF_8);

        upload("personas.csv", file, "")
                .andExpect(jsonPath("$.ready").isEmpty())
                .andExpect(jsonPath("$.warnings[0].question").value("columnFor.EMAIL"));
        upload("personas.csv", file, "?answer=columnFor.EMAIL:C")
                .andExpect(jsonPath("$.ready[0].email").value("eva.rey@example.org"));
    }

    @Test
    void lowercaseAccentsAmongCapitalsAreDecodedAsWindows1252() throws Exception {
        sample("capitals-small-accents-1252.csv", "")
                .andExpect(jsonPath("$..displayName").value(hasItem("MARíA MUñOZ PEñA")))
                .andExpect(jsonPath("$.warnings").isEmpty());
    }

    private ResultActions sample(String file, String query) throws Exception {
        return upload(file, new ClassPathResource("spreadsheets/" + file).getContentAsByteArray(), query);
    }

    private ResultActions brought(String csv) throws Exception {
        return upload("personas.csv", csv.getBytes(StandardCharsets.UTF_8), "");
    }

    private ResultActions upload(String name, byte[] content, String query) throws Exception {
        return mvc.perform(multipart("/api/invitation-lists" + query)
                .file(new MockMultipartFile("file", name, null, content))
                .with(as.person("admin")));
    }
}
