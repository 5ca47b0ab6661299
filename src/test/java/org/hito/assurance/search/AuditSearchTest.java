package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.UriUtils;

/** Tests searching the audit log by displayed text, exporting the results, and drawing reproducible samples of decisions. */
@HitoTest
class AuditSearchTest {

    private static final String SEARCH = "/api/audit/search?words=";

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void entriesAreFoundBySummaryTextAndByNamesStoredAsIds() {
        Stage stage = fixture.registered();
        // other tests have registered hundreds of initiatives and strangers
        String name = fixture.initiative(stage).name().replaceFirst(".* ", "");
        UUID stranger = fixture.person("stranger", null);
        read(404, stranger, "/api/initiatives/" + stage.initiative());
        UUID auditor = auditor();

        String refused = read(200, auditor, SEARCH + typed("nego stranger-" + stranger + " " + name));
        assertThat(events(refused)).containsExactly("access.refused");
        assertThat(JsonPath.<String>read(refused, "$.items[0].data.origin")).isEqualTo("127.0.0.1");
        assertThat(events(read(200, auditor, SEARCH + typed("se creo la tarea " + name))))
                .contains("task.created");
        assertThat(events(read(200, auditor, SEARCH + typed("nadie-se-llama-asi"))))
                .isEmpty();
        assertThat(events(read(200, auditor, "/api/audit/search?limit=200&about=" + stage.initiative())))
                .as("what changed about it")
                .contains("initiative.registered")
                .doesNotContain("access.refused");
        String hash = JsonPath.read(refused, "$.items[0].hash");
        assertThat(events(read(200, auditor, SEARCH + hash.substring(0, 16)))).containsExactly("access.refused");
    }

    /**
     * The sentence includes quotes, commas, dates and colons, and parts that the entry stores as an id, as a constant or not
     * at all.
     */
    @Test
    void aCopiedSentenceFindsItsEntry() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        UUID auditor = auditor();
        String entries = read(200, auditor, "/api/initiatives/" + stage.initiative() + "/history?limit=200");
        Map<String, String> sentences = new TreeMap<>();
        JsonPath.<List<Map<String, String>>>read(entries, "$.items[*]['event','summary']")
                .forEach(it -> sentences.put(it.get("event"), it.get("summary")));

        assertThat(sentences).containsKeys("task.created", "council.ballot-cast", "initiative.milestone-submitted");
        sentences.forEach((event, sentence) -> assertThat(
                        events(read(200, auditor, SEARCH + typed("«" + sentence + "»"))))
                .as(sentence)
                .contains(event));
    }

    /** A rejected request is logged only by its URL, which may identify a round by id or have further path segments. */
    @Test
    void copiedSummaryOfAnAccessDenialFindsItsEntry() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        UUID stranger = fixture.person("stranger", null);
        read(404, stranger, "/api/rounds/" + fixture.openRound(stage).id());
        read(404, stranger, "/initiatives/" + stage.initiative() + "/years/2024");
        UUID auditor = auditor();

        for (String language : List.of("&lang=es", "&lang=en")) {
            List<String> refused = JsonPath.read(
                    read(200, auditor, SEARCH + "stranger-" + stranger + "&kind=access" + language),
                    "$.items[*].summary");
            assertThat(refused)
                    .hasSize(2)
                    .anyMatch(it -> it.contains(language.endsWith("en") ? "mobilised" : "movilizados"));
            refused.forEach(it -> assertThat(JsonPath.<List<String>>read(
                            read(200, auditor, SEARCH + typed(it) + language), "$.items[*].summary"))
                    .containsExactly(it));
        }
    }

    @Test
    void aShownFingerprintFindsTheEntriesThatShowIt() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        UUID auditor = auditor();
        String history = read(200, auditor, "/api/initiatives/" + stage.initiative() + "/history?limit=200");
        List<String> submitted =
                JsonPath.read(history, "$.items[?(@.event == 'initiative.milestone-submitted')].summary");
        Matcher shown = Pattern.compile("[0-9a-f]{12}(?=…)").matcher(submitted.get(0));
        assertThat(shown.find()).as(submitted.get(0)).isTrue();

        for (String typed : List.of(shown.group(), shown.group() + "…")) {
            assertThat(events(read(200, auditor, SEARCH + typed(typed))))
                    .contains("initiative.milestone-submitted", "council.item-submitted");
        }
        assertThat(events(read(200, auditor, SEARCH + shown.group() + "&kind=council")))
                .contains("council.item-submitted")
                .allMatch(it -> it.startsWith("council."));
    }

    @Test
    void fileHashOrItsPrefixFindsTheUploadEntry() {
        Stage stage = fixture.registered();
        String file = fixture.upload(stage);
        UUID auditor = auditor();
        String about = "&about=" + stage.initiative();
        String whole = jdbc.sql("SELECT sha256 FROM document WHERE id = ?::uuid")
                .param(file)
                .query(String.class)
                .single();

        for (String typed : List.of(whole, whole.substring(0, 10), whole.substring(0, 11))) {
            assertThat(events(read(200, auditor, SEARCH + typed + about))).contains("document.uploaded");
        }
        String another = whole.substring(0, 10) + (whole.charAt(10) == '0' ? '1' : '0');
        assertThat(events(read(200, auditor, SEARCH + another + about))).isEmpty();
    }

    @Test
    void amountInAnyFormatFindsOnlyEntriesWithThatAmount() {
        // an amount that no other test enters
        String digits =
                String.valueOf(100_000_000 + Math.floorMod(UUID.randomUUID().hashCode(), 900_000_000));
        String grouped = digits.replaceAll("(?<=\\d)(?=(\\d{3})+$)", ".");
        UUID said = named("Fondo de " + grouped + " pesos");
        UUID kept = named("Fondo " + digits);
        named("Fondo " + digits + "0");
        named("Fondo 1." + grouped);
        UUID auditor = auditor();

        for (String typed : List.of(
                grouped,
                grouped.replace('.', ','),
                grouped.replace('.', ' '),
                "$" + grouped,
                grouped + " COP",
                "$ " + grouped + " pesos",
                "fondo " + grouped)) {
            assertThat(about(read(200, auditor, SEARCH + typed(typed))))
                    .as(typed)
                    .containsOnly(said.toString(), kept.toString());
        }
    }

    @Test
    void reversedDateRangeShowsAnErrorOnSearchAndListPages() {
        UUID auditor = auditor();
        String days = "from=2026-10-02&to=2026-01-02";
        for (String page : List.of(
                "/audit/search?",
                "/audit/clues?",
                "/audit/sample?seed=uno&",
                "/decisions?",
                "/lately?",
                "/audit/search?words=uno&")) {
            assertThat(read(200, auditor, page + days))
                    .as(page)
                    .contains("La fecha inicial (2 oct 2026) es posterior a la final (2 ene 2026)")
                    .doesNotContain("Nada coincide", "class=\"empty\"");
        }
        assertThat(read(200, auditor, "/audit/search?from=2026-01-02&to=2026-10-02"))
                .doesNotContain("es posterior a la final");
    }

    @Test
    void aRenamingShowsTheOldNameAndTheNewOne() {
        UUID person = named("Otro Nombre");
        UUID auditor = auditor();
        String found = read(200, auditor, SEARCH + person);
        List<Integer> entry = JsonPath.read(found, "$.items[?(@.event == 'identity.person-changed')].seq");
        String page = read(200, auditor, "/audit/streams/system/" + entry.get(0));

        assertThat(page)
                .containsPattern("(?s)>Nombre</th>\\s*<td[^>]*><del>named</del>.*?<td[^>]*>Otro Nombre</td>")
                .containsOnlyOnce(">Nombre</th>");
    }

    @Test
    void personFilterAcceptsAUsernameOrPartsOfAName() {
        UUID auditor = auditor();
        String family = "Núñez" + auditor.toString().replaceAll("[^a-f]", "");
        UUID one = named("Beatriz Ochoa " + family);
        UUID other = named("Ana " + family + "-Ochoa");
        String search = "/api/audit/search?limit=200&person=";

        assertThat(about(read(200, auditor, search + "named-" + one))).containsOnly(one.toString());
        for (String typed : List.of("beatriz " + family, family.toUpperCase(Locale.ROOT) + ", Beatriz")) {
            assertThat(about(read(200, auditor, search + typed(typed))))
                    .as(typed)
                    .containsOnly(one.toString());
        }
        String both = typed(" ochoa  " + family.replace("Núñez", "nunez"));
        assertThat(about(read(200, auditor, search + both))).containsOnly(one.toString(), other.toString());
        assertThat(events(read(200, auditor, search + typed("Triz " + family)))).isNotEmpty();
        for (String nobody : List.of("%", "Clara " + family)) {
            assertThat(events(read(200, auditor, search + typed(nobody))))
                    .as(nobody)
                    .isEmpty();
            assertThat(events(read(200, auditor, "/api/audit?person=" + typed(nobody))))
                    .isEmpty();
        }
        read(404, one, "/api/initiatives/" + UUID.randomUUID());
        read(404, other, "/api/initiatives/" + UUID.randomUUID());
        String system = read(200, auditor, "/api/audit?person=" + both);
        assertThat(JsonPath.<List<String>>read(system, "$.items[*].actor.username"))
                .containsOnly("named-" + one, "named-" + other);
    }

    /** Returns the people that the listed entries are about. */
    private static List<String> about(String page) {
        return JsonPath.read(page, "$.items[*].data.person");
    }

    private UUID named(String name) {
        UUID person = fixture.person("named", null);
        try {
            mvc.perform(patch("/api/people/" + person)
                            .with(as.person(fixture.person("admin", "ADMINISTRATOR")))
                            .contentType(MediaType.APPLICATION_JSON)
                            .content("{\"displayName\":\"" + name + "\"}"))
                    .andExpect(status().is2xxSuccessful());
            return person;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void symbolsAloneFindNothingButATermWithSymbolsMatchesLiterally() {
        UUID auditor = auditor();
        UUID person = named("Con <b> dentro");
        for (String signs : List.of("%", "_", "«»", "\"", "% _")) {
            assertThat(events(read(200, auditor, SEARCH + typed(signs))))
                    .as(signs)
                    .isEmpty();
            assertThat(read(200, auditor, "/audit/search?words=" + typed(signs)))
                    .contains("La búsqueda ignora los símbolos");
        }
        String found = read(200, auditor, SEARCH + typed("<b>") + "&limit=200");
        assertThat(about(found)).contains(person.toString());
        assertThat(JsonPath.<List<Object>>read(found, "$.items[*]"))
                .isNotEmpty()
                .allMatch(it -> it.toString().contains("<b>"));
    }

    @Test
    void recentActivityOmitsAuditorsExportsAndVerifications() {
        UUID auditor = auditor();
        for (int times = 0; times < 5; times++) {
            read(200, auditor, "/audit/search.csv?words=nada-de-esto");
            read(200, auditor, "/api/initiatives/" + fixture.registered().initiative() + "/history/verification");
        }

        String start = read(200, auditor, "/");
        assertThat(start.substring(start.lastIndexOf("Actividad reciente")))
                .doesNotContain("exportó", "verificó la integridad");
    }

    @Test
    void pagesSayNamesInsteadOfKeys() {
        Stage stage = fixture.registered();
        UUID auditor = auditor();
        String streams = read(200, auditor, "/audit?limit=200");
        assertThat(streams.replaceAll("(href|action)=\"[^\"]*\"", ""))
                .contains("Iniciativa")
                .doesNotContainPattern("(initiative|body):[0-9a-f]{8}|>system<");

        String place = "initiative:" + stage.initiative() + "/1";
        String sentence =
                JsonPath.read(read(200, auditor, "/api/initiatives/" + stage.initiative() + "/history/1"), "$.summary");
        assertThat(read(200, auditor, "/findings/new?entry=" + place))
                .contains("<input type=\"hidden\" name=\"entry\" value=\"" + place + "\">")
                .contains(HtmlUtils.htmlEscape(sentence, "UTF-8"));
        assertThat(read(200, auditor, "/findings/new?entry=" + typed("ni idea")))
                .contains("value=\"ni idea\"");
    }

    @Test
    void unknownEntryKindIsRejected() {
        assertThat(read(400, auditor(), "/api/audit/search?kind=nonsense")).contains("council");
    }

    @Test
    void roleFilterFindsSeatEntriesAndExportsTheirHolders() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        UUID body = fixture.initiative(stage).body();
        String found = read(200, auditor(), "/api/audit/search?kind=role&limit=200&words=" + body);

        assertThat(events(found)).contains("council.seat-given").allMatch(it -> it.startsWith("council.seat-"));
        assertThat(read(200, auditor(), "/audit/search")).contains("<option value=\"role\">Roles y puestos</option>");
        List<String> lines = read(200, auditor(), "/audit/search.csv?kind=role&words=" + body)
                .lines()
                .toList();
        int whom = List.of(lines.get(0).split(",")).indexOf("\"Beneficiario\"");
        assertThat(lines.stream().skip(1).map(it -> it.split("\",\"")[whom]))
                .as("who was given a seat")
                .isNotEmpty()
                .doesNotContain("");
    }

    @Test
    void entryPageLinksOnlyToExistingPreviousAndNextEntries() {
        Stage stage = fixture.registered();
        String history = "/initiatives/" + stage.initiative() + "/history/";
        List<Integer> all = JsonPath.read(
                read(200, stage.director(), "/api/initiatives/" + stage.initiative() + "/history?limit=200"),
                "$.items[*].seq");
        int last = Collections.max(all);

        assertThat(read(200, stage.director(), history + 1))
                .contains(history + 2)
                .doesNotContain("rel=\"prev\"");
        assertThat(read(200, stage.director(), history + last))
                .contains(history + (last - 1))
                .doesNotContain("rel=\"next\"");
    }

    @Test
    void auditorsReadEntriesAreHiddenUnlessRequested() {
        UUID auditor = auditor();
        String own = "/api/audit/search?person=auditor-" + auditor;
        read(200, auditor, "/api/audit/streams");

        assertThat(events(read(200, auditor, own))).doesNotContain("audit.read");
        assertThat(events(read(200, auditor, own + "&reading=true"))).contains("audit.read");
        assertThat(events(read(200, auditor, own + "&kind=audit"))).contains("audit.read");
    }

    @Test
    void resultsAreExportedAsJsonAndAsCsvWithOneColumnPerField() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        UUID auditor = auditor();
        String query = "?kind=council&words=" + typed(fixture.initiative(stage).name());

        List<String> lines =
                read(200, auditor, "/audit/search.csv" + query).lines().toList();
        int vote = List.of(lines.get(0).split(",")).indexOf("\"Voto\"");
        assertThat(lines.stream().map(it -> it.split("\",\"")[vote])).contains("Aprobar");
        int round = List.of(lines.get(0).split(",")).indexOf("\"Ronda\"");
        assertThat(lines.stream().skip(1).map(it -> it.split("\",\"")[round])).containsOnly("", "1");
        String json = read(200, auditor, "/audit/search.json" + query);
        assertThat(JsonPath.<List<String>>read(json, "$[*].event"))
                .hasSize(lines.size() - 1)
                .contains("council.ballot-cast");
    }

    @Test
    void historyExportsApplyTheFilterOfThePage() {
        Stage stage = fixture.registered();
        String history = "/initiatives/" + stage.initiative() + "/history";

        assertThat(read(200, stage.director(), history + "?kind=initiative"))
                .contains("history.csv?kind=initiative", "history.json?kind=initiative");
        assertThat(JsonPath.<List<String>>read(
                        read(200, stage.director(), history + ".json?kind=initiative"), "$[*].event"))
                .isNotEmpty()
                .allMatch(it -> it.startsWith("initiative."));
        assertThat(read(200, stage.director(), history + ".csv?kind=initiative"))
                .contains("initiative.")
                .doesNotContain("task.created");
    }

    @Test
    void theSameSeedDrawsTheSameDecisions() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        UUID auditor = auditor();
        String sample = "/api/audit/sample?size=3&to=2199-01-01&from=2000-01-01&seed=";

        List<String> drawn = JsonPath.read(read(200, auditor, sample + "uno"), "$.items[*].id");
        assertThat(drawn).isNotEmpty().hasSizeLessThanOrEqualTo(3);
        assertThat(JsonPath.<List<String>>read(read(200, auditor(), sample + "uno"), "$.items[*].id"))
                .isEqualTo(drawn);
        read(400, auditor, "/api/audit/sample?size=0&seed=uno");
    }

    @Test
    void nobodyButTheAuditorSearches() {
        Stage stage = fixture.registered();
        for (String path : List.of(
                "/api/audit/search", "/audit/search", "/audit/search.csv", "/audit/search.json", "/audit/sample")) {
            read(403, stage.director(), path);
        }
    }

    private static String typed(String words) {
        return UriUtils.encode(words, StandardCharsets.UTF_8);
    }

    private static List<String> events(String page) {
        return JsonPath.read(page, "$.items[*].event");
    }

    private UUID auditor() {
        return fixture.person("auditor", "AUDITOR");
    }

    private String read(int status, UUID person, String path) {
        try {
            MockHttpServletResponse answer = mvc.perform(get(URI.create(path))
                            .with(path.startsWith("/api") ? as.person(person) : as.visitor(person)))
                    .andReturn()
                    .getResponse();
            String content = answer.getContentAsString(StandardCharsets.UTF_8);
            assertThat(answer.getStatus()).as(path + ": " + content).isEqualTo(status);
            return content;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
