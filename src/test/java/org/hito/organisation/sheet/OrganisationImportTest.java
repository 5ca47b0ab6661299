package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

@HitoTest
@ExtendWith(SendsTwice.class)
class OrganisationImportTest {

    private static final AtomicInteger NEXT = new AtomicInteger(700_100_000);
    private static final String HEADER =
            "Razón social;NIT;DV;Tipo;Tamaño;Eslabones;Tractora;Constituida;Ciudad;Página web\n";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Community community;

    @Autowired
    ImportProgress progress;

    @Autowired
    AuditLogVerifier verifier;

    @Test
    @AtDepth(Depth.CI)
    void largeFileReportsItsInvalidRowsAndImportsTheValidOnesOnce() {
        String registered = "Ya Registrada " + UUID.randomUUID();
        String taken = taxId();
        register("director", registered, taken);
        String mark = UUID.randomUUID().toString().substring(0, 8);
        StringBuilder file = new StringBuilder(HEADER);
        Map<Integer, String> expected = new TreeMap<>();
        for (int line = 2; line <= 5_001; line++) {
            if (line % 135 == 0) {
                file.append(wrong(line, mark, registered, taken, expected));
            } else {
                file.append(good(line, mark));
            }
        }
        assertThat(expected).hasSize(37);
        int before = count();

        String read = bring("professional", "cámara.csv", file.toString().getBytes(StandardCharsets.UTF_8));

        assertThat(JsonPath.<Integer>read(read, "$.lines")).isEqualTo(5_000);
        assertThat(JsonPath.<Integer>read(read, "$.good")).isEqualTo(4_963);
        assertThat(JsonPath.<Integer>read(read, "$.bad")).isEqualTo(37);
        assertThat(JsonPath.<List<String>>read(read, "$.unused")).containsExactly("Página web");
        Map<Integer, String> found = new TreeMap<>();
        JsonPath.<List<Map<String, Object>>>read(read, "$.problems").forEach(it -> {
            Map<?, ?> error = (Map<?, ?>) ((List<?>) it.get("errors")).get(0);
            found.put((Integer) it.get("line"), error.get("field") + " " + error.get("code"));
        });
        assertThat(found).isEqualTo(expected);
        assertThat(count()).as("nothing comes in by looking").isEqualTo(before);

        String id = JsonPath.read(read, "$.id");
        String page = Answer.of(mvc, 200, get("/actors/imports/" + id).with(as.visitor("professional")));
        assertThat(page).contains("963 filas listas", "135, 1080, 2025", "dígito de verificación");
        String done = send(200, "professional", post("/api/actor-imports/" + id + "/confirm"), null);
        assertThat(JsonPath.<Integer>read(done, "$.imported")).isEqualTo(4_963);
        assertThat(count()).isEqualTo(before + 4_963);
        send(409, "professional", post("/api/actor-imports/" + id + "/confirm"), null);
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
    }

    @Test
    void organisationRegisteredAfterThePreviewBlocksTheImportAndIsReported() {
        String name = "Mientras Tanto " + UUID.randomUUID();
        String taxId = taxId();
        String other = "Otra " + UUID.randomUUID();
        String read = bring(
                "director",
                "a.csv",
                (HEADER + name + ";" + taxId + ";;Empresa;;;;;;\n" + other + ";;;Academia e investigación;;;;;;\n")
                        .getBytes(StandardCharsets.UTF_8));
        String id = JsonPath.read(read, "$.id");
        register("professional", name, taxId);
        int before = count();

        send(409, "director", post("/api/actor-imports/" + id + "/confirm"), null);

        assertThat(count()).isEqualTo(before);
        String now = send(200, "director", get("/api/actor-imports/" + id), null);
        assertThat(JsonPath.<Integer>read(now, "$.bad")).isEqualTo(1);
        assertThat(JsonPath.<String>read(now, "$.problems[0].errors[0].message"))
                .contains(name);
        send(200, "director", post("/api/actor-imports/" + id + "/confirm"), null);
        assertThat(count()).isEqualTo(before + 1);
    }

    @Test
    void rowsWithSimilarNamesAreListedAndCanBeSkipped() {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        register("director", "Confecciones Aurora " + mark + " Ltda", taxId());
        String read = bring(
                "director",
                "a.csv",
                ("name,kind\nConfeciones Aurora " + mark + " Ltda,FIRM\nTelares " + mark + " SAS,Firm\nTelares " + mark
                                + " S.A.,Empresa\nNada igual " + mark + ",MEDIA\n")
                        .getBytes(StandardCharsets.UTF_8));
        String id = JsonPath.read(read, "$.id");

        assertThat(JsonPath.<Integer>read(read, "$.similar")).isEqualTo(2);
        assertThat(JsonPath.<List<Integer>>read(
                        send(200, "director", get("/api/actor-imports/" + id + "/similar"), null), "$.items[*].line"))
                .containsExactly(2, 4);
        String done =
                send(200, "director", post("/api/actor-imports/" + id + "/confirm"), "{\"leaveOutSimilar\":true}");
        assertThat(JsonPath.<Integer>read(done, "$.imported")).isEqualTo(2);
    }

    @Test
    void aListWithoutAColumnForTheKindAsksOnceAndKeepsTheFile() throws Exception {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        byte[] list = ("RAZÓN SOCIAL;NIT;DV;CIIU\nALFARERÍA " + mark + ";" + taxId().replace("-", ";") + ";2393\n")
                .getBytes(StandardCharsets.UTF_8);
        assertThat(bring(400, "director", "lista.csv", list)).contains("Tipo de actor");

        String asks = brought("lista.csv", list);
        assertThat(Answer.of(mvc, 200, get(asks).with(as.visitor("director"))))
                .contains("lista.csv", "Entidad financiera");
        Answer.of(mvc, 404, get(asks).with(as.visitor("professional")));
        String read = answered(asks, "FIRM");

        assertThat(Answer.of(mvc, 200, get(read).with(as.visitor("director"))))
                .contains("ALFARERÍA " + mark, "Importar la fila lista", asks);
    }

    @Test
    void unknownHeadersAreMappedOnceAndRememberedForTheNextFile() throws Exception {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        String headings = "Programa de " + mark + ";;\nBENEFICIARIO " + mark + ";DOCUMENTO;SEDE\n";
        byte[] first = (headings + "Alfarería " + mark + ";" + taxId() + ";Chía\n").getBytes(StandardCharsets.UTF_8);
        byte[] next = (headings + "Telares " + mark + ";" + taxId() + ";Cota\n").getBytes(StandardCharsets.UTF_8);

        String asks = brought("uno.csv", first);
        assertThat(Answer.of(mvc, 200, get(asks).with(as.visitor("director"))))
                .contains("BENEFICIARIO " + mark, "Alfarería " + mark, "Chía");
        assertThat(Answer.of(
                        mvc,
                        422,
                        post(asks)
                                .param("column.A", "NAME")
                                .param("column.B", "NAME")
                                .param("kind", "FIRM")
                                .with(as.visitor("director"))))
                .contains("Varias columnas pueden ser «Nombre»");
        String read = answered(asks, "FIRM", "NAME", "TAX_ID", "MUNICIPALITY");
        assertThat(Answer.of(mvc, 200, get(read).with(as.visitor("director")))).contains("Importar la fila lista");

        assertThat(Answer.of(mvc, 200, get(brought("dos.csv", next)).with(as.visitor("director"))))
                .contains("Telares " + mark, "Cota", "Importar la fila lista");
        String told = Answer.of(
                mvc,
                201,
                multipart("/api/actor-imports")
                        .file(new MockMultipartFile("file", "dos.csv", null, next))
                        .param("columns", "NAME,,MUNICIPALITY")
                        .param("kind", "ACADEMIA")
                        .with(as.person("professional")));
        assertThat(JsonPath.<Integer>read(told, "$.good")).isEqualTo(1);
        assertThat(JsonPath.<List<String>>read(told, "$.columns[*].column"))
                .containsExactly("NAME", null, "MUNICIPALITY");
    }

    @Test
    void differencesFromARegisteredFirmAreShownAndAppliedPerField() {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        String taxId = taxId();
        String firm = JsonPath.read(
                send(
                        201,
                        "director",
                        post("/api/actors"),
                        ("{\"data\":{\"name\":\"Telares %s S.A.S.\",\"taxId\":\"%s\",\"kind\":\"FIRM\",\"constituted\":true,"
                                        + "\"municipality\":\"Bello\"}}")
                                .formatted(mark, taxId)),
                "$.id");
        byte[] file = ("Nombre;NIT;Tipo;Tamaño;Municipio\nTELARES " + mark + " SAS;" + taxId
                        + ";Empresa;Mediana;Itagüí\n")
                .getBytes(StandardCharsets.UTF_8);
        String id = JsonPath.read(bring("professional", "a.csv", file), "$.id");

        String shown = send(200, "professional", get("/api/actor-imports/" + id + "/corrections"), null);
        assertThat(JsonPath.<List<String>>read(shown, "$.items[0].fields[*].column"))
                .containsExactly("SIZE", "MUNICIPALITY");
        String page = "/actors/imports/" + id;
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor("professional"))))
                .contains("<del>Bello</del>", "<ins>Itagüí</ins>", "value=\"2.SIZE\"")
                .doesNotContain("Filas por corregir");
        Answer.of(
                mvc,
                302,
                post(page + "/corrections").param("take", "2.MUNICIPALITY").with(as.visitor("professional")));

        String now = send(200, "director", get("/api/actors/" + firm), null);
        assertThat(JsonPath.<String>read(now, "$.municipality")).isEqualTo("Itagüí");
        assertThat(JsonPath.<String>read(now, "$.size")).isNull();
        assertThat(JsonPath.<Boolean>read(now, "$.constituted")).isTrue();
        send(409, "professional", post("/api/actor-imports/" + id + "/corrections"), null);
        String again = bring("professional", "a.csv", file);
        assertThat(JsonPath.<Integer>read(again, "$.corrections")).isEqualTo(1);
        send(200, "professional", post("/api/actor-imports/" + JsonPath.read(again, "$.id") + "/corrections"), null);
        assertThat(JsonPath.<Integer>read(bring("professional", "a.csv", file), "$.unchanged"))
                .isEqualTo(1);
    }

    @Test
    void invalidRowsAreExportedToACorrectionFileThatCanBeUploadedAgain() throws IOException {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        byte[] file = ("Listado;;\nRazón social;Tipo;Constituida\nAlfarería " + mark + ";Empresa;Sí\nTelares " + mark
                        + ";Colectivo;quizá\n")
                .getBytes(StandardCharsets.UTF_8);
        String id = JsonPath.read(bring("director", "a.csv", file), "$.id");
        send(200, "director", post("/api/actor-imports/" + id + "/confirm"), null);

        byte[] toMend = file("director", "/api/actor-imports/" + id + "/to-mend.xlsx");

        Sheet sheet = new SheetReader().open("a.xlsx", toMend).sheet(row -> 0, null, null);
        assertThat(sheet.header()).containsExactly("Razón social", "Tipo", "Constituida", "Qué corregir");
        assertThat(sheet.lines())
                .singleElement()
                .satisfies(it -> assertThat(it.cells())
                        .startsWith("Telares " + mark, "Colectivo", "quizá")
                        .last()
                        .asString()
                        .contains("Tipo: Valor no admitido", "Academia e investigación", "Constituida: "));
        send(404, "professional", get("/api/actor-imports/" + id + "/to-mend.xlsx"), null);
        String again = bring("director", "to-mend.xlsx", toMend);
        assertThat(JsonPath.<List<String>>read(again, "$.unused")).isEmpty();
        assertThat(JsonPath.<Integer>read(again, "$.bad")).isEqualTo(1);
        send(409, "director", get("/api/actor-imports/" + id + "/to-mend.xlsx"), null);
    }

    /** Uploads a file as the director and returns the redirect URL. */
    private String brought(String name, byte[] content) throws Exception {
        return mvc.perform(multipart("/actors/imports")
                        .file(new MockMultipartFile("file", name, null, content))
                        .with(as.visitor("director"))
                        .with(csrf()))
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
    }

    private String answered(String asks, String kind, String... columns) throws Exception {
        MockHttpServletRequestBuilder answer = post(asks).param("kind", kind);
        for (int i = 0; i < columns.length; i++) {
            answer.param("column." + Sheet.letter(i), columns[i]);
        }
        return mvc.perform(answer.with(as.visitor("director")).with(csrf()))
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
    }

    @Test
    void runningImportShowsItsProgressAndBlocksASecondUpload() {
        byte[] list = "Nombre;Tipo\nUna;Empresa\n".getBytes(StandardCharsets.UTF_8);
        try (ImportProgress.Task running = community.as(as.view("director").id(), () -> progress.begin("larga.csv"))) {
            running.expect(4);
            running.advance(1);

            assertThat(bring(409, "director", "larga.csv", list)).contains("sigue en curso");
            assertThat(Answer.of(mvc, 200, get("/actors/imports").with(as.visitor("director"))))
                    .contains("larga.csv: 25 %");
        }
        bring("director", "larga.csv", list);
    }

    @Test
    void calculatedCheckDigitIsMarkedInThePreview() {
        String read = bring(
                "director",
                "a.csv",
                "Nombre;Tipo;NIT\nSin dígito %s;Empresa;%s\nCon dígito;Empresa;%s\n"
                        .formatted(UUID.randomUUID(), taxId().replaceAll("-.|[.]", ""), taxId())
                        .getBytes(StandardCharsets.UTF_8));

        assertThat(JsonPath.<Integer>read(read, "$.digits")).isEqualTo(1);
        String page = Answer.of(
                mvc, 200, get("/actors/imports/" + JsonPath.read(read, "$.id")).with(as.visitor("director")));
        assertThat(page).contains("Una fila trae el NIT sin dígito").containsOnlyOnce("(dígito calculado)");
    }

    @Test
    void importIsAccessibleOnlyToItsUploader() {
        byte[] file = ("Nombre;Tipo\nUna " + UUID.randomUUID() + ";FIRM\n").getBytes(StandardCharsets.UTF_8);
        String id = JsonPath.read(bring("director", "a.csv", file), "$.id");

        send(404, "professional", get("/api/actor-imports/" + id), null);
        send(404, "professional", post("/api/actor-imports/" + id + "/confirm"), null);
        send(404, "professional", delete("/api/actor-imports/" + id), null);
        for (String stranger : List.of("secretary", "auditor", "chair", "admin")) {
            send(403, stranger, get("/api/actor-imports/" + id), null);
            bring(403, stranger, "a.csv", file);
        }
        send(422, "director", post("/api/actor-imports/" + id + "/confirm"), "{\"force\":true}");
        send(204, "director", delete("/api/actor-imports/" + id), null);
        send(404, "director", get("/api/actor-imports/" + id), null);
    }

    @Test
    void unreadableFileIsRejectedWithAReason() {
        assertThat(bring(400, "director", "a.csv", "NIT;Tipo\n1;FIRM".getBytes(StandardCharsets.UTF_8)))
                .contains("Nombre");
        assertThat(bring(
                        201,
                        "director",
                        "a.csv",
                        "Nombre;Tipo;Razón social\nUna;FIRM;Otra\n".getBytes(StandardCharsets.UTF_8)))
                .contains("QUESTION_OPEN", "columnFor.NAME");
        bring(400, "director", "a.csv", new byte[0]);
        bring(415, "director", "a.xls", new byte[] {1});
        bring(415, "director", "a.xlsx", new byte[] {1, 2, 3});
    }

    @Test
    void exportCanBeReimportedAndEscapesFormulas() {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        register("director", "=SUMA(1;1) " + mark, taxId());

        String csv = send(200, "auditor", get("/api/actors.csv").param("q", mark), null);

        assertThat(csv).contains("\"Tipo de actor\"", "\"'=SUMA(1;1) " + mark + "\"", "\"Empresa\"");
        byte[] xlsx = file("director", "/api/actors.xlsx?q=" + mark);
        Sheet sheet = new SheetReader().open("a.xlsx", xlsx).sheet(row -> 0, null, null);
        assertThat(sheet.lines().get(0).cells()).contains("=SUMA(1;1) " + mark, "Empresa");
        String read = bring("director", "actors.xlsx", xlsx);
        assertThat(JsonPath.<Integer>read(read, "$.unchanged")).isEqualTo(1);
        assertThat(new SheetReader()
                        .open("a.xlsx", file("director", "/api/actor-imports/template.xlsx"))
                        .sheet(row -> 0, null, null)
                        .header())
                .hasSize(8);
        send(403, "admin", get("/api/actors.csv"), null);
        send(403, "auditor", get("/api/actor-imports/template.csv"), null);
    }

    @Test
    void reimportedExportHasNoChangesAndNoErrors() {
        String mark = UUID.randomUUID().toString().substring(0, 8);
        for (String each : List.of(
                "{'name':'Telares %s S.A.S.','taxId':'%s','kind':'FIRM','size':'LARGE','chainLinks':['MACHINERY','DISTRIBUTION'],"
                        + "'anchor':true,'constituted':true,'municipality':'Itagüí'}",
                "{'name':'Sin Número %s','kind':'FIRM','constituted':false}",
                "{'name':'=SUMA(1;2) %s','kind':'FIRM','municipality':'-Bello'}",
                "{'name':'@Casa  <b>&amp; 陶 _x0041_ %s','kind':'MEDIA','municipality':'Bogotá, D.C.'}",
                "{'name':'Total %s','kind':'FIRM'}",
                "{'name':'Fuente: agua %s','kind':'FIRM'}",
                "{'name':'Universidad, \"Ñ\" %s','kind':'ACADEMIA'}")) {
            send(
                    201,
                    "director",
                    post("/api/actors"),
                    "{\"data\":"
                            + each.formatted(mark, taxId())
                                    .replace("\"", "\\\"")
                                    .replace('\'', '"') + "}");
        }
        jdbc.sql("""
                        INSERT INTO organisation (id, name, name_key, chain_links, anchor, registered_at)
                        VALUES (gen_random_uuid(), :name, lower(:name), '{}', false, past_change())
                        """).param("name", "Sin Clase " + mark).update();
        int before = count();

        for (String file : List.of("csv", "xlsx")) {
            for (String language : file.equals("csv") ? List.of("es", "en", "es&excel=true") : List.of("es", "en")) {
                byte[] exported = file("director", "/api/actors." + file + "?q=" + mark + "&lang=" + language);
                String read = bring("professional", "actors." + file, exported);
                assertThat(JsonPath.<Integer>read(read, "$.unchanged")).as(read).isEqualTo(8);
                assertThat(JsonPath.<Integer>read(read, "$.bad")).isZero();
                assertThat(JsonPath.<Integer>read(read, "$.good")).isZero();
                String id = JsonPath.read(read, "$.id");
                assertThat(Answer.of(mvc, 200, get("/actors/imports/" + id).with(as.visitor("professional"))))
                        .contains("El archivo coincide con el registro");
                send(409, "professional", post("/api/actor-imports/" + id + "/confirm"), null);
            }
        }
        assertThat(count()).isEqualTo(before);

        String changed = new String(file("director", "/api/actors.csv?q=" + mark), StandardCharsets.UTF_8)
                .replace("Itagüí", "Bello");
        String read = bring("professional", "a.csv", changed.getBytes(StandardCharsets.UTF_8));
        assertThat(JsonPath.<Integer>read(read, "$.unchanged")).isEqualTo(7);
        assertThat(JsonPath.<Integer>read(read, "$.bad")).isEqualTo(1);
    }

    @Test
    void aRowOfAnOrganisationThatWasMergedIntoAnotherIsAlreadyRegistered() {
        String name = "Absorbida " + UUID.randomUUID();
        jdbc.sql("""
                WITH kept AS (INSERT INTO organisation (id, name, name_key) VALUES (gen_random_uuid(), :name || ' 2', :key || ' 2') RETURNING id)
                INSERT INTO organisation (id, name, name_key, kind, merged_into) SELECT gen_random_uuid(), :name, :key, 'FIRM', id FROM kept
                """).param("name", name).param("key", NameNormaliser.of(name)).update();

        String read = bring(
                "director",
                "organisation.csv",
                ("name,kind,anchor\n" + name + ",FIRM,false\n").getBytes(StandardCharsets.UTF_8));

        assertThat(JsonPath.<Integer>read(read, "$.unchanged")).isEqualTo(1);
    }

    @Test
    void aPreviewOfAnEarlierVersionStillNamesItsColumns() {
        byte[] file = "Listado\nRazón social;Tipo;Fax\nAlfar;Empresa;1\n".getBytes(StandardCharsets.UTF_8);
        String id = JsonPath.read(bring("director", "a.csv", file), "$.id");
        jdbc.sql("UPDATE actor_import SET summary = NULL WHERE id = ?")
                .param(UUID.fromString(id))
                .update();

        assertThat(Answer.of(mvc, 200, get("/actors/imports/" + id).with(as.visitor("director"))))
                .contains("Razón social", "«Listado»", "no se usan: Fax");
    }

    private static String good(int line, String mark) {
        return "Firma %s %05d;%d;;Empresa;Mediana;Materia prima e insumos, DISTRIBUTION;No;Sí;Envigado;x\n"
                .replace("%d;;", "%s;;")
                .formatted(mark, line, taxId());
    }

    /** Returns an invalid line, cycling through seven kinds of error. */
    private static String wrong(int line, String mark, String registered, String taken, Map<Integer, String> expected) {
        TaxId right = new TaxId(String.valueOf(NEXT.incrementAndGet()));
        String name = "Mala " + mark + " " + line;
        String[] ways = {
            name + ";" + right.digits() + ";" + (right.checkDigit() + 1) % 10 + ";Empresa;;;;;;\n",
            name + ";;;Colectivo;;;;;;\n",
            ";" + right + ";;Empresa;;;;;;\n",
            name + ";" + taken + ";;Empresa;;;;;;\n",
            registered.toUpperCase(java.util.Locale.ROOT) + ";;;Empresa;;;;;;\n",
            "Firma " + mark + " 00002;" + right + ";;Empresa;;;;;;\n",
            name + ";" + right.digits() + ";;Empresa;;;;quizá;;\n"
        };
        String[] reasons = {
            "taxId pattern",
            "kind option",
            "name required",
            "taxId option",
            "name option",
            "name option",
            "constituted type"
        };
        int way = line / 135 % ways.length;
        expected.put(line, reasons[way]);
        return ways[way];
    }

    private static String taxId() {
        return new TaxId(String.valueOf(NEXT.incrementAndGet())).toString();
    }

    private int count() {
        return jdbc.sql("SELECT count(*) FROM organisation")
                .query(Integer.class)
                .single();
    }

    private void register(String person, String name, String taxId) {
        send(
                201,
                person,
                post("/api/actors"),
                "{\"data\":{\"name\":\"%s\",\"taxId\":\"%s\",\"kind\":\"FIRM\"}}".formatted(name, taxId));
    }

    private String bring(String person, String name, byte[] content) {
        return bring(201, person, name, content);
    }

    private String bring(int status, String person, String name, byte[] content) {
        return Answer.of(
                mvc,
                status,
                multipart("/api/actor-imports")
                        .file(new MockMultipartFile("file", name, null, content))
                        .with(as.person(person)));
    }

    private byte[] file(String person, String path) {
        try {
            return mvc.perform(get(path).with(as.person(person)))
                    .andReturn()
                    .getResponse()
                    .getContentAsByteArray();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private String send(int status, String person, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(person)), body);
    }
}
