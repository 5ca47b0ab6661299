package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.Pdfs;
import org.hito.testing.Statements;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@DemoTest
@AtDepth(Depth.CI)
class PassageSearchIT {

    private static final List<String> ROLES =
            List.of("director", "secretary", "chair", "council2", "advisor1", "admin", "auditor");

    /** Where each source keeps its texts: the table, the column, and the condition on a record and its part. */
    private static final Map<String, String> STORED = Map.ofEntries(
            Map.entry("registration", "creation_registration data initiative = '%s'"),
            Map.entry("step", "inbox_entry data id = '%s'"),
            Map.entry("dossier", "creation_dossier content id = '%s'"),
            Map.entry("revision", "creation_revision_submission content revision = '%s' AND number = %d"),
            Map.entry("project", "project summary id = '%s'"),
            Map.entry("project-sheet", "project_sheet content project = '%s' AND number = %d"),
            Map.entry("year", "operation_year goal id = '%s'"),
            Map.entry("year-document", "operation_paper content year = '%s' AND number = %d"),
            Map.entry("request", "inbox_entry data business_key = '%s'"),
            Map.entry("round", "council_round text id = '%s'"),
            Map.entry("minutes", "council_minutes text id = '%s'"),
            Map.entry("file", "document_text pages[1] document = '%s'"));

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    PassageIndex index;

    @Autowired
    FileIndexer files;

    @Value("${spring.datasource.url}")
    String database;

    @BeforeEach
    void indexEverything() {
        files.indexNewFiles();
        index.update();
    }

    /** The demonstration has put no request to a council; {@code RequestsTest} searches one. */
    @Test
    void everyRoleFindsExactlyTheWordsThatItCanOpen() throws Exception {
        assertThat(index.sources(_ -> true))
                .extracting(PassageSource::name)
                .filteredOn(it -> !STORED.containsKey(it))
                .containsExactly("request-document");
        List<String> words = new ArrayList<>();
        for (String source : new TreeSet<>(STORED.keySet())) {
            List<Ref> records = jdbc.query(
                    "SELECT record, part, initiative FROM search_entry WHERE source = ? AND length(words) > 0 ORDER BY part DESC, at DESC, length(words)",
                    (row, _) -> new Ref(row.getObject(1, UUID.class), row.getInt(2), row.getObject(3, UUID.class)),
                    source);
            for (Ref ref :
                    Stream.of(records.getFirst(), records.getLast()).distinct().toList()) {
                words.add(plant(index.source(source), ref, "xq" + (1000 + words.size())));
            }
        }
        asOwner("""
                UPDATE council_ballot SET grounds = 'Razón xq2000' WHERE ctid = (SELECT b.ctid FROM council_ballot b
                  JOIN council_round r ON r.id = b.round WHERE r.outcome IS NOT NULL AND b.grounds IS NOT NULL ORDER BY r.closed_at LIMIT 1)
                """);
        words.add("xq2000");
        index.compareAll();
        index.update();

        List<String> wrong = new ArrayList<>();
        for (String word : words) {
            assertThat(urls("auditor", word)).as(word).isNotEmpty();
            for (String role : ROLES) {
                wrong.addAll(disagreements(role, word));
            }
        }
        assertThat(urls("council2", "xq2000")).isNotEmpty();
        jdbc.update(
                "UPDATE council_round_seat SET recusal = 'DECLARED' WHERE holder = ?",
                as.view("council2").id());
        for (String word : words) {
            wrong.addAll(disagreements("council2", word));
        }
        assertThat(urls("council2", "xq2000")).isEmpty();
        jdbc.update(
                "UPDATE council_round_seat SET recusal = NULL WHERE holder = ?",
                as.view("council2").id());

        assertThat(wrong).isEmpty();
    }

    private String plant(PassageSource source, Ref ref, String word) throws SQLException {
        String[] place = STORED.get(source.name()).split(" ", 3);
        String line = source.passages()
                .apply(ref)
                .findFirst()
                .orElseThrow()
                .text()
                .lines()
                .toList()
                .getLast();
        String start = Collections.max(List.of(line.split(" · |[\"']")), Comparator.comparingInt(String::length));
        asOwner("UPDATE %1$s SET %2$s = replace(%2$s, '%3$s', '%3$s %4$s') WHERE %5$s"
                .formatted(place[0], place[1], start, word, place[2].formatted(ref.record(), ref.part())));
        jdbc.update("UPDATE search_entry SET version = '' WHERE source = 'file' AND record = ?", ref.record());
        return word;
    }

    private List<String> disagreements(String role, String word) throws IOException {
        List<String> found = urls(role, word);
        List<String> wrong = new ArrayList<>();
        for (String url : found.isEmpty() ? urls("auditor", word) : found) {
            if (shown(role, url).contains(word) == found.isEmpty()) {
                wrong.add(role + (found.isEmpty() ? " misses " : " cannot read ") + word + " at " + url);
            }
        }
        return wrong;
    }

    @Test
    void hiddenRecordsChangeNeitherResultsNorSpellings() {
        List<String> searches = List.of(
                "lectura",
                "lectura ventas",
                "lectvra",
                "zarzaparrilla",
                "zarsaparrilla",
                "venta",
                "cuál lectura de zarzaparrilla ventas");
        List<JsonNode> before = searches.stream().map(it -> find("chair", it)).toList();

        for (int i = 0; i < 45; i++) {
            upload("lectura-lectora-" + i + ".txt", "Lectura de ventas, lectora de zarzaparrilla " + i);
        }
        files.indexNewFiles();

        assertThat(before.getFirst().findValuesAsString("type")).contains("file", "file-text");
        assertThat(searches.stream().map(it -> find("chair", it))).containsExactlyElementsOf(before);
        assertThat(find("director", "zarsaparrilla").path("corrected").asString())
                .isEqualTo("zarzaparrilla");
    }

    @Test
    void aFileIsFoundWithItsPageUntilItIsWithdrawn() throws IOException {
        String file = upload(
                "estudio.pdf", Pdfs.withText(List.of("Portada", "Otra frase. El chontaduro <b>rinde</b> más. Fin.")));
        assertThat(find("director", "chontaduro").has("indexed")).isTrue();
        assertThat(shown("director", "/search?q=chontaduro")).contains("todavía está leyendo");

        files.indexNewFiles();

        JsonNode hit = find("director", "CHONTADUROS").at("/results/0");
        assertThat(hit.path("snippet").asString()).isEqualTo("El chontaduro <b>rinde</b> más.");
        assertThat(hit.path("url").asString()).isEqualTo("/documents/" + file + "/details?page=2#text");
        assertThat(shown("director", hit.path("url").asString())).contains("Página 2 de 2", "El chontaduro");
        assertThat(shown("director", "/search?q=chontaduro"))
                .contains("<mark>chontaduro</mark>", "&lt;b&gt;rinde", "#text:~:text=El%20chontaduro")
                .doesNotContain("todavía está leyendo");

        new Api(mvc, as)
                .call(
                        200,
                        as.view("director").id(),
                        "POST /api/records/document/" + file + "/annul",
                        Map.of("grounds", "Es ajeno"));

        assertThat(urls("director", "chontaduro")).isEmpty();
    }

    @Test
    void aFileIsTriedOnlyOnceAndStopsNoOther() {
        String crashed = upload("caida.txt", "Borojó primero");
        jdbc.update("INSERT INTO document_text (document, state) VALUES (?, 'FAILED')", UUID.fromString(crashed));
        String other = upload("otro.txt", "Borojó segundo");

        files.indexNewFiles();

        assertThat(urls("director", "borojo")).singleElement().asString().contains(other);
        assertThat(find("director", "borojo").has("indexed")).isFalse();
    }

    @Test
    void wholeWordsComeFirstAndAllWordsStandInOnePassage() {
        String whole = upload("a.txt", "La uchuva madura");
        String inside = upload("b.txt", "Los uchuvales maduran");
        upload("c.txt", "Gulupa\n" + "relleno de varias líneas\n".repeat(200) + "Curuba");
        upload("d.txt", IntStream.range(100, 200).mapToObj(it -> "lulo" + it).collect(Collectors.joining(" ")));
        files.indexNewFiles();

        assertThat(find("director", "uchuva").findValuesAsString("id")).containsExactly(whole, inside);
        assertThat(find("director", "gulupa relleno").findValuesAsString("type"))
                .containsExactly("file-text");
        assertThat(find("director", "gulupa curuba").findValuesAsString("type")).containsExactly("near", "near");
        assertThat(urls("director", "lulo")).as("a fragment of many words").hasSize(1);
    }

    @Test
    void namesComeBeforePassagesAndResultsCanBeNarrowed() {
        List<String> types = find("director", "laboratorio").findValuesAsString("type");
        String energy = energy();

        assertThat(types).contains("matter", "answer");
        assertThat(types.indexOf("answer")).isGreaterThan(types.lastIndexOf("condition"));
        assertThat(find("director", "empresas&initiative=" + energy).path("results"))
                .isNotEmpty()
                .allMatch(it -> it.path("initiative").asString().equals(energy));
        assertThat(find("director", "empresas&type=matter").findValuesAsString("type"))
                .containsOnly("matter");
    }

    @ParameterizedTest
    @CsvSource({
        "vision energia, En 2032",
        "cambio linea base ahorro compras, Otra línea base",
        "cuál es la visión de energía para 2032, En 2032",
        "por qué espera bolsa talento bilingüe, talento bilingüe"
    })
    void aQuestionFindsThePassagesWithMostOfItsWords(String question, String answer) {
        assertThat(find("director", question)
                        .path("results")
                        .valueStream()
                        .filter(it -> it.path("type").asString().equals("near"))
                        .limit(3))
                .anyMatch(it -> it.toString().contains(answer));
    }

    @Test
    void aSentenceOfSeveralSubmissionsIsOneResult() {
        assertThat(find("director", "acordaron cinco retos&type=matter").findValuesAsString("snippet"))
                .containsOnlyOnce("Cuarenta y dos empresarios acordaron la visión y sus cinco retos.");
    }

    @Test
    void anEmptiedIndexFillsAgainWithTheSameResults() {
        JsonNode before = find("director", "baterías");

        jdbc.execute(
                "DELETE FROM search_entry; DELETE FROM search_word; DELETE FROM search_progress; DELETE FROM document_text");
        indexEverything();

        assertThat(before.findValuesAsString("snippet")).anyMatch(it -> it.contains("Almacenamiento con baterías"));
        assertThat(find("director", "baterías")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "chair", "council1"})
    void aSearchThatRebuildsTheIndexRunsNoStatementThreeTimes(String user) throws Exception {
        jdbc.execute("DELETE FROM search_entry; DELETE FROM search_progress");

        List<Statements.Statement> statements =
                Statements.of(() -> assertThat(shown(user, "/search?q=energia")).contains("<mark>"));

        assertThat(statements).anyMatch(it -> it.sql().contains("INSERT INTO search_entry"));
        assertThat(statements.stream()
                        .filter(it -> !it.sql().contains("ACT_RE_DEPLOYMENT"))
                        .collect(Collectors.groupingBy(it -> it, Collectors.counting()))
                        .entrySet())
                .filteredOn(it -> it.getValue() > 2)
                .isEmpty();
    }

    @Test
    void aRecordThatTheDatabaseRefusesStopsNoOtherDuringASearch() throws SQLException {
        long entries = jdbc.queryForObject("SELECT count(*) FROM search_entry", Long.class);
        jdbc.execute("DELETE FROM search_entry; DELETE FROM search_progress");
        try (Connection superuser = TestPostgres.asSuperuser(database);
                var statement = superuser.createStatement()) {
            statement.execute(
                    "ALTER TABLE search_entry ADD CONSTRAINT refused CHECK (source <> 'round' OR length(words) = 0)");
            try {
                assertThat(find("director", "laboratorio").findValuesAsString("type"))
                        .contains("answer")
                        .doesNotContain("matter");
                assertThat(jdbc.queryForObject("SELECT count(*) FROM search_entry", Long.class))
                        .isEqualTo(entries);
            } finally {
                statement.execute("ALTER TABLE search_entry DROP CONSTRAINT refused");
                jdbc.execute("DELETE FROM search_entry; DELETE FROM search_progress");
            }
        }
    }

    @Test
    void aSearchWithoutTimeIndexesNothingAndNamesWhatIsBehind() {
        index.compareAll();

        assertThat(index.catchUp(Duration.ZERO))
                .extracting(it -> it.owner().toString())
                .contains(energy());
        assertThat(index.catchUp(Duration.ofMinutes(2))).isEmpty();
    }

    private String energy() {
        return jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
    }

    private String upload(String name, String text) {
        return upload(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private String upload(String name, byte[] content) {
        var upload = multipart("/api/documents")
                .file(new MockMultipartFile("file", name, null, content))
                .param("initiative", energy())
                .with(as.person("director"));
        return json.readTree(
                        MockMvcTester.create(mvc).perform(upload).getResponse().getContentAsByteArray())
                .required("id")
                .asString();
    }

    private JsonNode find(String user, String query) {
        return json.readTree(Answer.of(mvc, 200, get("/api/search?q=" + query).with(as.person(user))));
    }

    private List<String> urls(String user, String word) {
        return find(user, word)
                .path("results")
                .valueStream()
                .filter(it -> it.has("snippet"))
                .map(it -> it.path("url").asString())
                .toList();
    }

    /** The text of a page or PDF; empty if it is refused. */
    private String shown(String user, String url) throws IOException {
        MockHttpServletResponse page = MockMvcTester.create(mvc)
                .perform(get(url).with(as.visitor(user)))
                .getResponse();
        if (!"application/pdf".equals(page.getContentType())) {
            return page.getStatus() == 200 ? page.getContentAsString() : "";
        }
        try (PDDocument pdf = Loader.loadPDF(page.getContentAsByteArray())) {
            return new PDFTextStripper().getText(pdf);
        }
    }

    private void asOwner(String sql) throws SQLException {
        try (Connection superuser = TestPostgres.asSuperuser(database);
                var statement = superuser.createStatement()) {
            statement.execute("SET session_replication_role = replica");
            assertThat(statement.executeUpdate(sql)).as(sql).isPositive();
        }
    }
}
