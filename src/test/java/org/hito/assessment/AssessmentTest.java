package org.hito.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hito.assessment.questionnaire.LinkedPage;
import org.hito.assessment.questionnaire.SourceTables;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.LiveTables;
import org.hito.creation.phase.CreationFixture;
import org.hito.integration.table.CitedRow;
import org.hito.integration.table.LiveTableReader;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Uploads a sample assessment questionnaire over HTTP, and checks the answers that are computed from an initiative's
 * records.
 */
@HitoTest
class AssessmentTest {

    private static final String FILE = """
            id: %s
            title: Fundación <b>Ñ</b>
            items:
              - {id: done, title: Terminar, table: todos, measure: share, matching: {done: true}, threshold: {min: 50}}
              - {id: one, title: Uno, table: todos, where: {title: Uno}, measure: count, matching: {done: true}}
              - {id: two, title: Dos, table: todos, where: {title: Dos}, measure: count, matching: {done: true}}
              - {id: team, title: Equipo, table: team-members, measure: count, threshold: {min: 1}}
              - {id: events, title: Eventos, table: encounters, measure: count, threshold: {max: 5}}
              - {id: forms, title: Expediente, table: dossier-forms}
              - {id: pages, title: Páginas, links: %s}
            """;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JsonMapper json;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    private final String scheme = UUID.randomUUID().toString();
    private final String source =
            FILE.formatted(scheme, Arrays.toString(LinkedPage.values()).toLowerCase(Locale.ROOT));
    private UUID admin;
    private CreationFixture.Stage stage;
    private String path;

    @BeforeEach
    void loadQuestionnaire() {
        clock.moveTo(clock.instant());
        admin = fixture.person("admin", "ADMINISTRATOR");
        stage = fixture.registered();
        path = "/api/initiatives/" + stage.initiative() + "/assessments/" + scheme;
        load(201, admin, source, "UTF-8");
    }

    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void aChangedRecordChangesOnlyTheAnswersThatCiteIt() {
        String todo = addTodo("one");
        addTodo("two");
        LocalDate earlier = calendar.today();
        List<JsonNode> before = items(path);
        clock.advance(Duration.ofDays(2));

        send(200, stage.director(), post("/api/todos/" + todo + "/complete"));

        List<JsonNode> after = items(path);
        assertThat(before)
                .filteredOn(it -> !after.contains(it))
                .containsExactlyElementsOf(before.stream()
                        .filter(it -> it.path("evidence").toString().contains(todo))
                        .toList())
                .extracting(AssessmentTest::result)
                .containsExactly("done 0 NOT_MET", "one 0 NEEDS_JUDGEMENT");
        assertThat(after)
                .extracting(AssessmentTest::result)
                .contains(
                        "done 50 MET",
                        "one 1 NEEDS_JUDGEMENT",
                        "events null NO_DATA",
                        "forms null NO_DATA",
                        "pages null NEEDS_JUDGEMENT");
        assertThat(items(path + "?at=" + earlier)).isEqualTo(before);
    }

    @Test
    void anItemHasOneOpenTodo() {
        String page = path.replace("/api", "") + "/items/events";
        Answer.of(
                mvc,
                422,
                post("/api" + page + "/todo").with(as.person(stage.director())),
                "{\"assignee\":\"" + admin + "\"}");
        String todo = addTodo("events");

        send(409, stage.director(), post("/api" + page + "/todo"));
        assertThat(open(page)).contains("/todos/" + todo).doesNotContain("name=\"due\"", "<b>Ñ");
        assertThat(open("/todos/" + todo)).contains("Eventos", "Fundación");

        send(200, stage.director(), post("/api/todos/" + todo + "/complete"));
        String due = calendar.today().plusYears(1).toString();
        Answer.of(mvc, 302, post(page + "/todo").param("due", due).with(as.visitor(stage.director())));
        assertThat(send(200, stage.director(), get("/api" + page))
                        .at("/todo/due")
                        .asString())
                .isEqualTo(due);
    }

    @Test
    void theEvidenceOpensAndIsExportedWithItsFiles() throws IOException {
        fixture.workUntil(stage, "submit-milestone");
        assertThat(items(path).stream()
                        .flatMap(it -> it.findValuesAsString("url").stream())
                        .map(it -> it.split("#", -1)[0])
                        .distinct())
                .hasSizeGreaterThan(LinkedPage.values().length)
                .allSatisfy(this::open);

        Map<String, String> entries = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(
                Answer.bytes(mvc, 200, get(path + "/evidence.zip").with(as.person(stage.director())))))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(entries)
                .containsEntry(scheme + ".yaml", source)
                .containsKeys("04-team/team-members.xlsx", "06-forms/dossier-forms.xlsx");
        assertThat(entries.keySet()).anyMatch(it -> it.startsWith("06-forms/1-"));
        assertThat(entries.get("index.html")).contains("ningún sello", "href=\"06-forms/1-", "&lt;b&gt;Ñ");
    }

    @Test
    void theEuropeanIndicatorsHaveNoThresholds() {
        assertThat(items(path.replace(scheme, "ecei"))).hasSize(29).allSatisfy(it -> {
            assertThat(it.path("threshold").isNull()).isTrue();
            assertThat(it.path("state").asString()).isIn("NEEDS_JUDGEMENT", "NO_DATA");
        });
        send(409, admin, delete("/api/questionnaires/ecei"));
    }

    @Test
    void onlyTheTeamAndAuditorsReadAnswers() {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        for (String route : List.of(path, path + "/items/team", path + "/evidence.zip")) {
            send(403, fixture.chair(stage), get(route));
            send(404, admin, get(route));
        }
        assertThat(send(200, auditor, get(path))).isEqualTo(send(200, stage.director(), get(path)));
        send(403, auditor, post(path + "/items/events/todo"));
        send(403, auditor, delete("/api/questionnaires/" + scheme));
        load(403, stage.director(), source, "UTF-8");
    }

    @Test
    void aTableWithHiddenRowsIsNotRead(@Autowired LiveTableReader reader, @Autowired LiveTables tables) {
        addTodo("one");
        Supplier<Optional<List<CitedRow>>> todos = () -> reader.allOrNone(tables.get("todos"), stage.initiative(), 10);

        assertThat(fixture.as(stage.director(), todos).orElseThrow()).hasSize(1);
        assertThat(fixture.as(fixture.chair(stage), todos)).isEmpty();
    }

    @Test
    void everyTableCanBeAssessedAsOfADate(@Autowired SourceTables tables) {
        String items = tables.byName().keySet().stream()
                .map("{id: %1$s, title: %1$s, table: %1$s}"::formatted)
                .collect(Collectors.joining(", "));
        load(201, admin, "{id: %s, title: All, items: [%s]}".formatted(scheme, items), "UTF-8");
        LocalDate earlier = calendar.today();
        clock.advance(Duration.ofDays(2));

        assertThat(items(path + "?at=" + earlier)).hasSize(tables.byName().size());
        assertThat(Answer.of(mvc, 200, get("/questionnaires/format").with(as.visitor(admin))))
                .contains("ENROLLED")
                .doesNotContain("??");
    }

    @Test
    void aFileReplacesItsQuestionnaireUntilItIsWithdrawn() {
        for (String charset : List.of("UTF-8", "UTF-16LE", "windows-1252")) {
            load(
                    201,
                    admin,
                    (charset.startsWith("UTF") ? "\ufeff" : "") + source.replace("<b>Ñ</b>", charset),
                    charset);
            assertThat(send(200, stage.director(), get(path)).path("title").asString())
                    .isEqualTo("Fundación " + charset);
        }
        load(413, admin, source + "#".repeat(205_000), "UTF-8");
        byte[] invalid = source.replace("todos", "to-dos").getBytes(StandardCharsets.UTF_8);
        assertThat(Answer.of(
                        mvc,
                        422,
                        multipart("/questionnaires").file("file", invalid).with(as.visitor(admin))))
                .contains("items.done.table", "items.two.table", "Línea 6");
        assertThat(Answer.of(
                        mvc, 200, get("/api/questionnaires/" + scheme + ".yaml").with(as.person(admin))))
                .contains("Fundación windows-1252");

        send(204, admin, delete("/api/questionnaires/" + scheme));
        send(404, stage.director(), get(path));
    }

    @Test
    void aFileThatIsChangedInTheDatabaseIsDetected(
            @Autowired RecordCheck check, @Autowired JdbcClient jdbc, @Autowired TransactionTemplate transaction) {
        addTodo("one");
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("UPDATE assessment_questionnaire SET content = 'changed' WHERE scheme = ?")
                    .param(scheme)
                    .update();

            assertThat(check.differences(
                            it -> Set.of("questionnaire", "assessment-gap").contains(it.name())))
                    .extracting(Difference::field)
                    .containsExactly("questionnaireHash");
        });
    }

    private static String result(JsonNode item) {
        return item.path("id").asString() + " " + item.path("value") + " "
                + item.path("state").asString();
    }

    private String addTodo(String item) {
        return send(201, stage.director(), post(path + "/items/" + item + "/todo"))
                .path("id")
                .asString();
    }

    private List<JsonNode> items(String url) {
        return send(200, stage.director(), get(url)).path("items").valueStream().toList();
    }

    private String open(String page) {
        return Answer.of(mvc, 200, get(page).with(as.visitor(stage.director())));
    }

    private void load(int status, UUID person, String text, String charset) {
        Answer.of(
                mvc,
                status,
                multipart("/api/questionnaires")
                        .file("file", text.getBytes(Charset.forName(charset)))
                        .with(as.person(person)));
    }

    private JsonNode send(int status, UUID person, MockHttpServletRequestBuilder request) {
        return json.readTree(Answer.of(mvc, status, request.with(as.person(person))));
    }
}
