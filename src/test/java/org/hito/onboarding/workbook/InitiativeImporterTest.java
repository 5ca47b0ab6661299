package org.hito.onboarding.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.platform.colombia.TaxId;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.request.MockMultipartHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@HitoTest
class InitiativeImporterTest {

    private static final String PAGE = "/initiatives/brought-in";
    private static final String API = "/api" + PAGE;
    private static final String IMPORTS = "/api/workbook-imports";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JsonMapper json;

    @Autowired
    JdbcClient jdbc;

    @Test
    void theOrganisationsExportReachesTheRegisterWithItsTaxId() throws Exception {
        JsonNode read = read("", sample("actor-export-in-initiative.xlsx"));

        assertThat(read.path("faults")).isEmpty();
        assertThat(read.path("warnings")).isEmpty();
        assertThat(read.at("/data/actors/0")).isEqualTo(json.readTree("""
                {"name":"Trapiche La Cañada","taxId":"901.777.001-0","kind":"FIRM","chainLink":"FINAL_GOODS",
                 "size":"MICRO","anchor":true,"constituted":true,"municipality":"Jardín"}
                """));
        assertThat(column(read, "cash", "amount")).containsExactly("50000000", "1234.5");

        // Other tests share the register and the sample's names.
        TaxId taxId = new TaxId("901648213");
        String data = read.path("data")
                .toString()
                .replace("Trapiche La Cañada", "Molienda Quebradona")
                .replace("Instituto Río Claro", "Escuela Farallones")
                .replace("901.777.001-0", taxId.toString());
        submit(data);
        submit(data.replace("Molienda Quebradona", "Quebradona Hermanos"));
        assertThat(jdbc.sql("SELECT tax_id FROM organisation WHERE name LIKE '%Quebradona%'")
                        .query(String.class)
                        .list())
                .containsExactly(taxId.digits());
        JsonNode other = read(
                "?answer=sheet.3:",
                sample("actor-export-in-initiative.xlsx"),
                csv("Nombre;NIT;Tipo;Municipio\nOtra;901648213;Academia;Andes"));
        assertThat(other.path("faults")).isEmpty();
        assertThat(other.path("warnings").findValuesAsString("text"))
                .anyMatch(it -> it.contains("Otra") && it.contains("Molienda Quebradona"));
        assertThat(faultRows(
                        read(
                                "",
                                csv(
                                        "Nombre;NIT;Tipo\nMolienda Quebradona;901648214;Empresa\nOtra;901777001-5;Empresa")),
                        "NIT"))
                .containsExactly(2, 3);
    }

    @Test
    void exportedValuesThatTheFormCannotHoldAreNamed() throws Exception {
        JsonNode read = read("", csv("""
                Name,Tax id (NIT),Kind of actor,Size,Links of the chain,Anchor firm,Legally constituted,Municipality
                Mill,,Firm,Small,Raw material and inputs; Infrastructure,No,No,Andes
                Bank,,Financial institution,Large,,No,,Andes
                """));

        assertThat(column(read, "actors", "kind")).containsExactly("FIRM", "FINANCE");
        assertThat(column(read, "actors", "chainLink")).containsExactly("RAW_MATERIAL", "");
        assertThat(codes(read)).containsExactly("FIRST_CHAIN_LINK", "NOT_CONSTITUTED", "NOT_APPLICABLE");
    }

    @Test
    void anUnknownWordIsNeverReadAsNo() throws Exception {
        assertThat(read("", sample("unknown-yes-word.xlsx"))
                        .at("/data/actors/0/constituted")
                        .asBoolean())
                .isTrue();

        JsonNode read = read("", csv("Nombre;Tipo;Constituida\n;;No\nUna;Empresa;En trámite\nOtra;Empresa;En trámite"));
        assertThat(faultRows(read, "Constituida")).containsExactly(3, 4);
        assertThat(read.path("problems"))
                .filteredOn(it -> it.path("place").asString().endsWith("Constituida"))
                .extracting(it -> it.path("count").asInt())
                .containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Monto | amount | 6.164 | 7.25 | '' | 6.16 | ROUNDED
            Monto | amount | 6.164 | 7,25 | '' | 6164 | ''
            Monto | amount | 6.164 | 7 | '' | 6164 | ''
            Monto | amount | 6,164 | 7 | '' | 6164 | QUESTION_OPEN
            Monto | amount | 6.160 | 7 | ?decimal=POINT | 6.16 | ''
            Monto | amount | USD 1,5 millones | 7 | '' | 1500000 | ''
            Disponible desde | from | 03/04/2026 | 11/30/2026 | '' | 2026-03-04 | ''
            Disponible desde | from | 03/04/2026 | 05/06/2026 | '' | 2026-04-03 | ''
            Disponible desde | from | 3/4/2026 | 5/6/2026 | '' | 2026-04-03 | QUESTION_OPEN
            Disponible desde | from | 03/04/2026 | 05/06/2026 | ?dateOrder=MDY | 2026-03-04 | ''
            Disponible desde | from | 2026 | 2027 | '' | 2026-01-01 | PERIOD_START
            """)
    void aWholeColumnIsReadOneWay(
            String heading, String field, String first, String second, String query, String value, String warning)
            throws Exception {
        JsonNode read =
                read(query, csv("Quién aporta;Moneda;%s\nUna;USD;%s\nOtra;USD;%s".formatted(heading, first, second)));

        assertThat(column(read, "cash", field)).first().isEqualTo(value);
        assertThat(String.join(",", codes(read))).isEqualTo(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7.25", "12 %", "EUR 5", "#REF!"})
    void anAmountThatDoesNotFitIsAnErrorWithoutAValue(String amount) throws Exception {
        JsonNode read = read("?decimal=COMMA", csv("Quién aporta;Moneda;Monto\nUna;COP;" + amount));

        assertThat(column(read, "cash", "amount")).containsExactly("");
        assertThat(faultRows(read, "Monto")).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pregunta;Respuesta\n", ""})
    void readsQuestionsDownTheSheet(String headings) throws Exception {
        JsonNode read = read("", csv(headings + """
                Nombre de la iniciativa;Cluster del Sur
                Color favorito;Azul
                ¿En qué punto está la iniciativa?;Fase 3
                ¿Qué oportunidad se quiere aprovechar?;"Café
                Cacao"
                Hito 1, actores movilizados: fecha en que se decidió;03/04/2024
                Hito 2, estrategia validada: fecha en que se decidió;11/30/2024
                """));

        assertThat(read.at("/data/name").asString()).isEqualTo("Cluster del Sur");
        assertThat(read.at("/data/opportunity").asString()).isEqualTo("Café\nCacao");
        assertThat(read.at("/data/decidedM1").asString()).isEqualTo("2024-03-04");
        assertThat(codes(read)).containsExactly("UNUSED_ROW");
    }

    @Test
    void readsTypedCellsOfSheetsThatTheCallerAssigns() throws Exception {
        String cash = "?answer=sheet.1:cash,column.1.A:contributor,column.1.B:until,column.1.C:amount";

        assertThat(column(read(cash, sample("date-system-1904-measurements.xlsx")), "cash", "until"))
                .containsExactly("2026-09-30", "2026-10-31");
        assertThat(column(read(cash, sample("strict-ooxml.xlsx")), "cash", "amount"))
                .isNotEmpty()
                .doesNotContain("");
        assertThat(faultRows(read(cash, sample("percent-formats.xlsx")), "Valor"))
                .containsExactly(2, 3, 4);
    }

    @Test
    void anAmountMergedOverTwoRowsIsPointedOut() throws Exception {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(content, "Hito", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Aportes");
            sheet.value(0, 0, "Quién aporta");
            sheet.value(0, 1, "Monto");
            sheet.value(1, 0, "Una");
            sheet.value(1, 1, 500);
            sheet.value(2, 0, "Otra");
            sheet.range(1, 1, 2, 1).merge();
        }

        JsonNode read = read("", file("aportes.xlsx", content.toByteArray()));

        assertThat(column(read, "cash", "amount")).containsOnlyOnce("500");
        assertThat(read.path("problems").toString()).contains("celdas combinadas");
    }

    @Test
    void joinsLineBreaksAndNamesHiddenRows() throws Exception {
        assertThat(column(read("", csv("Nombre;Tipo\n\"Trapiche\nLa Loma\";Empresa")), "actors", "name"))
                .containsExactly("Trapiche La Loma");
        JsonNode read = read("", sample("line-break-in-name.xlsx"));
        assertThat(column(read, "actors", "name")).isNotEmpty().noneMatch(it -> it.contains("\n"));
        assertThat(codes(read("", sample("hidden-row.xlsx")))).contains("HIDDEN_ROW");
    }

    @Test
    void namesUnusedSheetsColumnsAndRows() throws Exception {
        JsonNode read = read(
                "",
                csv("Quién aporta;Monto;Teléfono\nUna;5;300\n;;301\nOtra;6;\nTotal aportes;11;"),
                csv("Nombre;Ciudad\nAna;Andes"));

        assertThat(column(read, "cash", "contributor")).containsExactly("Una", "Otra");
        assertThat(codes(read)).containsExactlyInAnyOrder("SHEET", "UNUSED_COLUMN", "UNUSED_ROW", "TOTAL");
    }

    @Test
    void twoAmountColumnsAndTooManyRowsAreErrors() throws Exception {
        assertThat(read("", csv("Quién aporta;Monto;Monto\nUna;5;6"))
                        .path("faults")
                        .toString())
                .contains("Monto (B), Monto (C)");
        assertThat(faultRows(read("", csv("Municipio;Departamento\n" + "Andes;Antioquia\n".repeat(2_000))), ""))
                .containsExactly(202);
    }

    @ParameterizedTest
    @CsvSource({"es,en,Actores", "en,es,Actors", "en,en,Actors"})
    void acceptsItsTemplateInEitherLanguage(String written, String reading, String sheet) throws Exception {
        byte[] template = mvc.perform(get(API + "/template.xlsx")
                        .header("Accept-Language", written)
                        .with(as.person("director")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(new SheetReader().open("hito.xlsx", template).names()).contains(sheet);

        JsonNode read =
                read(multipart(IMPORTS).file(file("hito.xlsx", template)).header("Accept-Language", reading));

        assertThat(read.path("faults")).isEmpty();
        // the sheet that lists the options
        assertThat(codes(read)).containsExactly("SHEET");
        assertThat(json.readTree(new ClassPathResource("arrival/example.json").getContentAsByteArray())
                        .properties())
                .isNotEmpty()
                .allSatisfy(
                        it -> assertThat(read.path("data").path(it.getKey())).isEqualTo(it.getValue()));
    }

    @Test
    void thePagesAskOnceAndFillTheFormOnlyFromAValidFile() throws Exception {
        String columns = redirect(multipart(PAGE + "/file")
                .file(sample("unknown-yes-word.xlsx"))
                .file(csv("""
                Actor que se compromete;Tipo de compromiso;Detalle;Monto;Moneda;¿Quién lo asumió?;Fin
                Instituto Río Claro;Dinero;Paga el estudio;1.250;USD;Ana;2027-12-31
                """))
                .with(csrf())
                .with(as.visitor("director")));
        assertThat(page(columns)).contains("decimal.5.D");

        String preview = submitPage(columns + "?decimal.5.D=POINT");
        assertThat(page(preview)).contains("por corregir").doesNotContain("Continuar en el formulario");
        assertThat(submitPage(preview)).isEqualTo(preview);
        Answer.of(mvc, 404, get(preview).with(as.visitor("professional")));

        submitPage(columns + "?decimal.5.D=POINT&column.5.C=description&column.5.G=until");
        String answers = page(preview).split("Datos de la iniciativa y de sus participantes")[1];
        assertThat(answers).contains("Paga el estudio", "1,25").doesNotContain("50.000.000");
        assertThat(page(submitPage(preview))).contains("Paga el estudio", "Panela del Cañón");
        Answer.of(mvc, 404, get(preview).with(as.visitor("director")));
        jdbc.sql("DELETE FROM inbox_start_draft WHERE form = 'bring-in-initiative'")
                .update();
    }

    @Test
    void aWordThatFitsTwoChoicesIsAskedAbout() throws Exception {
        MockMultipartFile file = csv("Nombre;Tipo;Tamaño;Eslabón;Municipio\nMolino;Compañía;Pyme;Proveedor;Andes");
        List<String> questions = read("", file).path("warnings").findValuesAsString("question");
        assertThat(questions).containsExactlyInAnyOrder("word.1.C.pyme", "word.1.D.proveedor");

        JsonNode read = read("?answer=word.1.C.pyme:SMALL&answer=word.1.D.proveedor:MACHINERY", file);
        assertThat(column(read, "actors", "size")).containsExactly("SMALL");
        assertThat(column(read, "actors", "chainLink")).containsExactly("MACHINERY");
    }

    private String page(String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor("director")));
    }

    private String submitPage(String path) throws Exception {
        return redirect(post(path).with(csrf()).with(as.visitor("director")));
    }

    private String redirect(RequestBuilder request) throws Exception {
        return mvc.perform(request)
                .andExpect(status().is3xxRedirection())
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
    }

    private void submit(String data) {
        Answer.of(
                mvc,
                201,
                post(API)
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"data\":" + data + "}")
                        .with(as.person("director")));
    }

    private JsonNode read(String query, MockMultipartFile... files) throws Exception {
        MockMultipartHttpServletRequestBuilder request = multipart(IMPORTS + query);
        Stream.of(files).forEach(request::file);
        return read(request);
    }

    private JsonNode read(MockMultipartHttpServletRequestBuilder request) throws Exception {
        return json.readTree(mvc.perform(request.with(as.person("director")))
                .andExpect(status().isCreated())
                .andReturn()
                .getResponse()
                .getContentAsByteArray());
    }

    private static List<String> column(JsonNode read, String list, String field) {
        return read.path("data")
                .path(list)
                .valueStream()
                .map(it -> it.path(field).asString(""))
                .toList();
    }

    private static List<String> codes(JsonNode read) {
        return read.path("warnings")
                .valueStream()
                .map(it -> it.path("code").asString())
                .toList();
    }

    private static List<Integer> faultRows(JsonNode read, String column) {
        return read.path("faults")
                .valueStream()
                .filter(it -> it.path("column").asString().equals(column))
                .map(it -> it.path("row").asInt())
                .toList();
    }

    private static MockMultipartFile sample(String name) throws IOException {
        return file(name, new ClassPathResource("spreadsheets/" + name).getContentAsByteArray());
    }

    private static MockMultipartFile csv(String text) {
        return file("datos.csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private static MockMultipartFile file(String name, byte[] content) {
        return new MockMultipartFile("file", name, null, content);
    }
}
