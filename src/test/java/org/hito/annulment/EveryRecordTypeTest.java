package org.hito.annulment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.LiveTables;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.creation.phase.CreationFixture;
import org.hito.dashboard.search.FileIndexer;
import org.hito.finance.MoneyFixture;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * For every type of record that can be annulled: enters one by mistake, corrects it and annuls it, then checks that
 * only its history remains.
 */
@HitoTest
@AtDepth(Depth.CI)
class EveryRecordTypeTest {

    private static final String GROUNDS = "Error de digitación.";

    @Autowired
    FileIndexer fileIndexer;

    @Autowired
    ApplicationContext context;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CreationFixture creation;

    @Autowired
    Clock clock;

    @Autowired
    RecordCheck check;

    @Autowired
    LiveTables tables;

    static Stream<Named<RecordSample>> samples() throws ClassNotFoundException {
        List<RecordSample> all = RecordSample.all().stream()
                .filter(it -> it.type().matches(System.getProperty("record.type", ".*")))
                .sorted(Comparator.comparing(RecordSample::type))
                .toList();
        return Depth.sample(all, 10).stream().map(it -> Named.of(it.type(), it));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aMistakeLeavesNoTraceButItsHistory(RecordSample sample) throws Exception {
        MoneyFixture fixture = new MoneyFixture(context);
        UUID user = sample.user(fixture);
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID stranger = sample.stranger(fixture);
        RecordSample.Mistake mistake = sample.prepare(fixture);
        Map<String, String> before = figures(fixture, sample, mistake, auditor);

        String entered = mistake.enter().get();
        Instant then = clock.instant();
        String id = mistake.correction().isEmpty() ? entered : correct(user, sample.type(), entered, mistake);
        String path = "/records/" + sample.type() + "/" + id;
        assertThat(read(user, path)).contains(path + "/annul");
        read(auditor, path);
        send(sample.strangerStatus(), stranger, path + "/annul", Map.of("grounds", GROUNDS));
        send(422, user, path + "/annul", Map.of("grounds", " "));
        send(200, user, path + "/annul", Map.of("grounds", GROUNDS));
        send(409, user, path + "/annul", Map.of("grounds", GROUNDS));

        assertThat(figures(fixture, sample, mistake, auditor)).containsExactlyEntriesOf(before);
        assertThat(read(user, path)).contains(GROUNDS).doesNotContain(path + "/annul");
        assertThat(read(auditor, "/api" + path)).contains(GROUNDS);
        assertThat(read(auditor, "/api/audit/clues?clue=REOPENED&limit=200&from=2000-01-01&to=2199-01-01"))
                .contains(id);
        if (!mistake.correction().isEmpty() && mistake.page() != null) {
            assertThat(read(auditor, "/audit/corrections?q=" + entered).replace("Antes → después", ""))
                    .contains(" → ");
        }
        UUID chair = creation.chair(fixture.stage);
        if (sample.strangerStatus() == 404) {
            assertThat(mvc.perform(get("/api" + path).with(as.person(chair)))
                            .andReturn()
                            .getResponse()
                            .getContentAsString())
                    .doesNotContain(GROUNDS);
        }
        UnaryOperator<String> page = mistake.page();
        if (page != null) {
            assertThat(read(auditor, page.apply(entered) + "?at=" + then)).contains(mistake.wrong());
            assertThat(redirect(auditor, page.apply(entered))).isIn(null, path);
        }
        assertThat(check.findAll()).isEmpty();
    }

    @Test
    void everyTypeThatCanBeAnnulledHasASampleAndItsTexts(
            @Autowired AnnullableRecordLoader records, @Autowired MessageSource messages)
            throws ClassNotFoundException {
        List<String> types = records.types().stream().map(Annullable::type).toList();

        assertThat(RecordSample.all()).extracting(RecordSample::type).containsExactlyInAnyOrderElementsOf(types);
        assertThat(types).isNotEmpty().allSatisfy(it -> {
            assertThat(messages.getMessage("record-type." + it, null, null, Locale.ENGLISH))
                    .as(it)
                    .isNotBlank();
            assertThat(messages.getMessage("annul.effect." + it, null, null, Locale.ENGLISH))
                    .as(it)
                    .isNotBlank();
        });
    }

    @Test
    void everyOtherTypeSaysWhatToDoInstead(@Autowired RecordTypes recordTypes) {
        JsonNode listed = new Api(mvc, as)
                .get(community.person("auditor", "AUDITOR"), "/api/record-types")
                .path("items");
        List<String> names = listed.findValuesAsString("name");

        assertThat(recordTypes.all())
                .filteredOn(it -> it.first(Aspect.Table.class).isPresent()
                        && it.first(Aspect.Amended.class).isEmpty())
                .extracting(RecordType::name)
                .as("types that need amendable(...), an Annullable bean or the text remedy.<name>")
                .isNotEmpty()
                .isSubsetOf(names);
        assertThat(listed).isNotEmpty().allMatch(it -> it.path("annullable").asBoolean() != it.hasNonNull("reason"));
    }

    private String correct(UUID user, String type, String entered, RecordSample.Mistake mistake) {
        String path = "/records/" + type + "/" + entered + "/correct";
        assertThat(read(user, path).contains("correctionGrounds"))
                .as("asks for a reason")
                .isEqualTo(!type.equals("comment"));
        String answer = send(200, user, path, Map.of("data", mistake.correction(), "grounds", GROUNDS));
        String id = JsonPath.read(answer, "$.id");
        assertThat(read(user, "/records/" + type + "/" + id)).contains(mistake.right());
        send(
                409,
                user,
                "/records/" + type + "/" + id + "/correct",
                Map.of("data", mistake.correction(), "grounds", GROUNDS));
        assertThat(check.findAll()).isEmpty();
        return id;
    }

    /** The status, every live table, the search results and what the sample adds. */
    private Map<String, String> figures(
            MoneyFixture fixture, RecordSample sample, RecordSample.Mistake mistake, UUID auditor) {
        Map<String, String> figures = new LinkedHashMap<>();
        Stream.concat(Stream.of(fixture.path() + "/status"), sample.unchanged(fixture).stream())
                .forEach(it -> figures.put(it, read(fixture.stage.director(), it)));
        tables.all().forEach(table -> figures.put(table.name(), read(auditor, "/api/tables/" + table.name() + ".csv")));
        fileIndexer.indexNewFiles();
        for (String words : List.of(mistake.wrong(), mistake.right())) {
            figures.put(
                    words,
                    Answer.of(mvc, 200, get("/api/search").param("q", words).with(as.person(auditor))));
        }
        return figures;
    }

    /** Null if the page is still there, as that of a list is. */
    private @Nullable String redirect(UUID user, String page) throws Exception {
        var response = mvc.perform(request(user, page)).andReturn().getResponse();
        assertThat(response.getStatus()).as(page).isIn(200, 302);
        return response.getRedirectedUrl();
    }

    private String read(UUID user, String path) {
        return Answer.of(mvc, 200, request(user, path));
    }

    private MockHttpServletRequestBuilder request(UUID user, String path) {
        return get(path).with(path.startsWith("/api/") ? as.person(user) : as.visitor(user));
    }

    private String send(int status, UUID user, String path, Map<String, Object> body) {
        return Answer.of(
                mvc,
                status,
                post("/api" + path).with(as.person(user)),
                JsonMapper.shared().writeValueAsString(body));
    }
}
