package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uploads the sample files in {@code spreadsheets/} and checks the import preview of each. Nothing is imported. */
@DemoTest
class OrganisationCasesTest {

    private static final List<String> FIRMS = List.of("Trapiche La Cañada", "Mieles Peñalisa", "Empaques Zumbador");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    ImportTable table;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "title-with-comma-actors.csv",
                "hidden-row.xlsx",
                "excel-97.xls",
                "html-saved-as.xls",
                "libreoffice.ods"
            })
    void readsTheSameFirmsFromEveryFormat(String file) throws IOException {
        List<RegisterActorForm> firms = ready(sample(201, file));

        assertThat(firms).extracting(RegisterActorForm::name).isEqualTo(FIRMS);
        assertThat(firms)
                .extracting(RegisterActorForm::taxId)
                .containsExactly("901777001-0", "901777002-8", "901777003-5");
        assertThat(firms).extracting(RegisterActorForm::anchor).containsExactly(true, false, false);
    }

    @ParameterizedTest
    @CsvSource({
        "title-with-comma-actors.csv, TITLE, Listado de prueba",
        "hidden-row.xlsx, HIDDEN_ROW, Mieles Peñalisa",
        "footnotes-actors.csv, FOOTNOTE, Elaboró",
        "double-encoded-accents.csv, REPAIRED, Cañada",
        "outlook-contacts-spanish.csv, UNUSED_COLUMN, Segundo nombre"
    })
    void namesWhatItLeftOutOrRepaired(String file, String code, String words) throws IOException {
        JsonNode read = sample(201, file);

        assertThat(read.path("warnings")).anySatisfy(it -> {
            assertThat(it.path("code").asString()).isEqualTo(code);
            assertThat(page(read)).contains(it.path("text").asString());
            assertThat(it.path("text").asString()).contains(words);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "footnotes-actors.csv, Trapiche La Cañada|Mieles Peñalisa",
        "double-encoded-accents.csv, Trapiche La Cañada",
        "line-break-in-name.xlsx, Cooperativa de Paneleros Garza Azul",
        "outlook-contacts-spanish.csv, Mieles Peñalisa",
        "google-contacts.csv, Mieles Peñalisa"
    })
    void readsOnlyTheNamesOfOrganisations(String file, String names) throws IOException {
        assertThat(ready(sample(201, file))).extracting(RegisterActorForm::name).containsExactly(names.split("\\|"));
    }

    @Test
    void noRowIsReadyWhileTwoColumnsCouldBeTheName() throws IOException {
        JsonNode read = sample(201, "two-name-columns.csv");

        assertThat(read.path("warnings").findValuesAsString("question")).contains("columnFor.NAME");
        assertThat(ready(read)).isEmpty();
    }

    @Test
    void mergedCellAppliesToAllItsRows() throws IOException {
        List<RegisterActorForm> firms = ready(sample(201, "merged-cells-actors.xlsx"));

        assertThat(firms).extracting(RegisterActorForm::name).isEqualTo(FIRMS);
        assertThat(firms).extracting(RegisterActorForm::municipality).containsOnly("Jardín");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"unclosed-quote-actors.csv|comilla|2"})
    void aRejectionNamesItsCauseAndKeepsTheEarlierPreview(String file, String cause, String place) throws IOException {
        JsonNode earlier = sample(201, "hidden-row.xlsx");

        assertThat(sample(400, file).path("detail").asString()).contains(cause, place);
        assertThat(page(earlier)).contains("Corregir columnas");
    }

    @Test
    void aRegisteredOrganisationWithItsKindAsAConstantIsUnchanged() throws IOException {
        assertThat(sample(201, "registered-name-with-constant.csv")
                        .path("unchanged")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void namesFirmDataThatItIgnoresAndTakesNoMarkForAValue() {
        JsonNode read = csv("Nombre;Tipo;Tamaño;NIT;Municipio\nInstituto Garza;ACADEMIA;Grande;-;N/A\n");

        assertThat(read.path("warnings").findValuesAsString("code")).containsExactly("FIRM_DATA_IGNORED");
        assertThat(ready(read))
                .singleElement()
                .extracting(RegisterActorForm::municipality)
                .isNull();
    }

    @Test
    void showsEqualProblemsOnceWithACount() {
        JsonNode read = csv(IntStream.range(0, 824)
                .mapToObj("Garza %1$d;Colectivo\nGarceta %1$d;Empresa\nGarceta %1$d;Empresa\n"::formatted)
                .collect(Collectors.joining("", "Nombre;Tipo\n", "")));

        assertThat(read.path("problemGroups").findValuesAsString("count")).containsExactly("824", "824");
        assertThat(page(read)).containsOnlyOnce("Valor no admitido").containsOnlyOnce("Está repetido");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ciudad_sede", "¿En qué municipio opera?", "Registered city"})
    void findsTheMunicipalityByAWordOfItsHeading(String heading) {
        assertThat(ready(csv(
                        "Razón social;Tipo de actor;cod_municipio;Ciudad de nacimiento;%s\nMieles Tamaná;Empresa;05364;Cali;Jardín"
                                .formatted(heading))))
                .extracting(RegisterActorForm::municipality)
                .containsExactly("Jardín");
    }

    @Test
    void takesEverydayKindsAndTheChainLinksOfTheWorkbookTemplate() {
        List<RegisterActorForm> read = ready(csv("""
                Nombre;Tipo;Eslabones
                Telares Garza;Compañía;Proveedor de maquinaria y equipo, Distribución o cliente
                Instituto Garza;Universidad;
                Villa Garza;Alcaldía;
                """));

        assertThat(read)
                .extracting(it -> String.valueOf(it.kind()))
                .containsExactly("FIRM", "ACADEMIA", "PUBLIC_LOCAL");
        assertThat(read.getFirst().chainLinks()).hasToString("[MACHINERY, DISTRIBUTION]");
    }

    @Test
    void asksOnceAboutAWordThatFitsTwoKinds() {
        byte[] file = "Nombre;Tipo\nAhorros Garza;Cooperativa\nCrédito Garza;COOPERATIVA\nCaja Garza;Banco\n"
                .getBytes(StandardCharsets.UTF_8);

        JsonNode open = upload(201, "", "a.csv", file);
        assertThat(open.path("warnings").findValuesAsString("question")).containsExactly("word.B.cooperativa");
        assertThat(ready(open)).extracting(RegisterActorForm::name).containsExactly("Caja Garza");

        assertThat(ready(upload(201, "?answer=word.B.cooperativa:FIRM", "a.csv", file)))
                .extracting(it -> String.valueOf(it.kind()))
                .containsExactly("FIRM", "FIRM", "FINANCE");
    }

    @Test
    void thePageOfColumnsAsksAboutADoubtfulWord() throws Exception {
        MockMultipartFile file = new MockMultipartFile(
                "file", "a.csv", null, "Nombre;Tipo\nObras Garza;Entidad pública\n".getBytes(StandardCharsets.UTF_8));
        String columns = mvc.perform(multipart("/actors/imports")
                        .file(file)
                        .with(as.visitor("director"))
                        .with(csrf()))
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
        assertThat(Answer.of(mvc, 200, get(columns).with(as.visitor("director"))))
                .contains("corresponde «Entidad pública»", "word.B.entidad-publica");

        String preview = mvc.perform(post(columns)
                        .param("word.B.entidad-publica", "PUBLIC_LOCAL")
                        .with(as.visitor("director"))
                        .with(csrf()))
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
        assertThat(Answer.of(mvc, 200, get(preview).with(as.visitor("director"))))
                .contains("Obras Garza", "Entidad pública local");
    }

    private List<RegisterActorForm> ready(JsonNode read) {
        return table.lines(UUID.fromString(read.path("id").asString()), ImportTable.LineFilter.GOOD, 0, 10).stream()
                .map(ImportLine::facts)
                .toList();
    }

    private String page(JsonNode read) {
        return Answer.of(
                mvc, 200, get("/actors/imports/" + read.path("id").asString()).with(as.visitor("director")));
    }

    private JsonNode csv(String text) {
        return upload(201, "a.csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode sample(int status, String file) throws IOException {
        return upload(status, file, new ClassPathResource("spreadsheets/" + file).getContentAsByteArray());
    }

    private JsonNode upload(int status, String name, byte[] content) {
        return upload(status, "?kind=FIRM", name, content);
    }

    private JsonNode upload(int status, String query, String name, byte[] content) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        mvc,
                        status,
                        multipart("/api/actor-imports" + query)
                                .file(new MockMultipartFile("file", name, null, content))
                                .with(as.person("director"))));
    }
}
