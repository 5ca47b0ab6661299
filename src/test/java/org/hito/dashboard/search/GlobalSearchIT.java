package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.audit.record.Searchable;
import org.hito.identity.PersonView;
import org.hito.organisation.contact.ConsentWay;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.text.SearchPatterns;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.Statements;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@DemoTest
@AtDepth(Depth.CI)
class GlobalSearchIT {

    private static final int ALL = 10_000;
    private static final int PAGES_PER_TYPE = Depth.of(1, 2);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    RecordTypes types;

    @Autowired
    RecordSearch search;

    @Autowired
    MessageSource texts;

    @Autowired
    CommunityCalendar calendar;

    @Test
    void everyRecordTypeWithAPageIsSearchableOrSaysWhyNot() {
        assertThat(types.all())
                .filteredOn(it -> it.all(Aspect.Page.class).stream().anyMatch(Aspect.Page::asOf)
                        || it.first(Aspect.InitiativeSection.class).isPresent())
                .isNotEmpty()
                .filteredOn(it -> it.first(Searchable.class).isEmpty()
                        && it.first(Aspect.NotSearchable.class).isEmpty())
                .extracting(RecordType::name)
                .as("record types that need searchable(...) or notSearchable(...)")
                .isEmpty();
    }

    @Test
    @Transactional
    void everySearchedTextHasAnIndex(@Value("${spring.datasource.url}") String url) throws Exception {
        try (var superuser = TestPostgres.asSuperuser(url);
                var statement = superuser.createStatement()) {
            statement.execute("ANALYZE");
        }
        jdbc.execute(
                "SET LOCAL enable_seqscan = off; SET LOCAL enable_indexscan = off; SET LOCAL enable_nestloop = off");
        // with this cost, an index wins even on a table of a few rows
        jdbc.execute("SET LOCAL cpu_operator_cost = 1");
        assertThat(types.all(Searchable.class)).isNotEmpty();
        for (Searchable declared : types.all(Searchable.class)) {
            for (String text : declared.texts()) {
                String sql = "EXPLAIN SELECT 1 FROM %s WHERE searchable_text(%s) LIKE '%%xyz%%'"
                        .formatted(declared.from(), text);
                assertThat(jdbc.queryForList(sql, String.class))
                        .as(sql)
                        .anyMatch(line -> line.contains("Index Cond: (searchable_text("));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "project, project, name",
        "project, project, reference",
        "event, encounter, name",
        "indicator, results_indicator, name",
        "action, operation_action, name",
        "service, cluster_service, name",
        "need, business_need, what",
        "contribution, contribution, purpose",
        "session, council_session, place",
        "initiative, initiative, reference"
    })
    void findsARecordWhateverTheCaseAndAccents(String type, String table, String column) throws Exception {
        Map<String, Object> row =
                jdbc.queryForMap("SELECT id::text, %s AS text FROM %s ORDER BY 2, 1 LIMIT 1".formatted(column, table));
        String typed = SearchPatterns.plain((String) row.get("text")).toUpperCase(Locale.ROOT);

        assertThat(ids("auditor", typed, type)).contains((String) row.get("id"));
    }

    @Test
    void findsATaxIdHoweverItIsTyped() throws Exception {
        Map<String, Object> firm = jdbc.queryForMap(
                "SELECT id::text, tax_id FROM organisation WHERE tax_id ~ '^[89].{8}$' AND merged_into IS NULL ORDER BY 2 LIMIT 1");
        TaxId nit = new TaxId((String) firm.get("tax_id"));

        for (String typed : List.of(
                nit.digits(),
                nit.toString(),
                "NIT: " + nit,
                nit.digits() + nit.checkDigit(),
                nit.toString().replace(".", " ").replace("-", " - "))) {
            assertThat(ids("director", typed, "organisation")).as(typed).containsExactly((String) firm.get("id"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "secretary", "council1", "advisor1", "admin"})
    void aRecordIsFoundExactlyIfItsPageOpens(String user) throws Exception {
        assertThat(disagreements(user)).isEmpty();
    }

    @Test
    void aRecusedMemberFindsNoProjectsActionsConditionsOrFilesOfTheItem() throws Exception {
        List<String> closed = List.of("project", "action", "condition");
        List<SearchHit> files = all("council2", "file");
        closed.forEach(type -> assertThat(all("council2", type)).as(type).isNotEmpty());

        jdbc.update(
                "UPDATE council_round_seat SET recusal = 'DECLARED' WHERE holder = ?",
                as.view("council2").id());

        closed.forEach(type -> assertThat(all("council2", type)).as(type).isEmpty());
        // the evidence of indicators is not part of an item
        assertThat(all("council2", "file")).hasSizeLessThan(files.size());
        for (SearchHit file : all("council2", "file")) {
            assertThat(open("council2", file.url()).getStatus()).isEqualTo(200);
        }
        // the page of a condition opens, but its read rule hides it from recused members
        assertThat(disagreements("council2"))
                .filteredOn(it -> !it.startsWith("condition"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%", "_", "\\", "'; --", ":person ?", "   "})
    void specialCharactersAreNotWildcards(String typed) throws Exception {
        assertThat(ids("director", typed, "project")).isEmpty();
    }

    @Test
    void aCommonWordGivesAFewOfEachTypeAndALinkToMore() throws Exception {
        assertThat(ids("auditor", "de", "organisation")).hasSize(20);
        assertThat(open("auditor", "/search?q=de").getContentAsString())
                .contains("id=\"found-project\"", "/search?q=de&amp;type=organisation");
        assertThat(open("auditor", "/search?q=de&type=organisation").getContentAsString())
                .contains("id=\"found-organisation\"")
                .doesNotContain("id=\"found-project\"");
    }

    @ParameterizedTest
    @CsvSource({
        "energías eléctricas, initiative, Energía Eléctrica,",
        "laboratorios compartidos, project, Laboratorio compartido,",
        "enerjia electrica, initiative, Energía Eléctrica, energía electrica",
        "odontolojia, initiative, Odontología, odontología",
        "lavoratorio, project, Laboratorio, laboratorio"
    })
    void forgivesPluralsAndSaysWhenItCorrectsALetter(String typed, String type, String title, String corrected)
            throws Exception {
        JsonNode found = find("director", typed);

        assertThat(found.required("results"))
                .anyMatch(it -> it.path("type").asString().equals(type)
                        && it.path("title").asString().contains(title));
        assertThat(found.path("corrected").stringValue(null)).isEqualTo(corrected);
        assertThat(open("director", "/search?q=" + typed).getContentAsString().contains("Se muestran los de «"))
                .isEqualTo(corrected != null);
    }

    @ParameterizedTest
    @CsvSource({"/search, true", "/movements, false"})
    void theSearchBoxDoesNotRepeatTheFilterOfAList(String path, boolean shown) throws Exception {
        String page = open("director", path + "?q=energia").getContentAsString();

        assertThat(Pattern.compile("<input id=\"q-(?:frame|fold)\"[^>]*>")
                        .matcher(page)
                        .results())
                .extracting(it -> it.group().contains("energia"))
                .containsExactly(shown, shown);
    }

    @Test
    void aWrongReferenceFindsNothing() throws Exception {
        String reference = jdbc.queryForObject("SELECT min(reference) FROM project", String.class);

        assertThat(find("auditor", reference).required("results")).isNotEmpty();
        assertThat(find("auditor", "X" + reference.substring(1)).required("results"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"withdraw, Zoraida, Zorayda", "erase, Eufrasio, Eufracio"})
    void onlyTheTeamFindsAContactAndOnlyWhileTheConsentLasts(String end, String name, String typo) throws Exception {
        Api api = new Api(mvc, as);
        UUID director = as.view("director").id();
        String firm = jdbc.queryForObject("SELECT min(organisation::text) FROM actor", String.class);
        Map<String, Object> data = Map.of(
                "name",
                name,
                "mail",
                name + "@example.org",
                "purpose",
                ContactPurpose.values()[0],
                "obtained",
                ConsentWay.values()[0],
                "consentedOn",
                calendar.today().toString(),
                "consented",
                true);
        String contact = api.call(201, director, "POST /api/actors/" + firm + "/contacts", Map.of("data", data))
                .required("id")
                .asString();

        for (String typed : List.of(name, typo)) {
            assertThat(ids("director", typed, "contact")).containsExactly(contact);
            for (String outsider : List.of("auditor", "chair", "advisor1", "admin")) {
                assertThat(find(outsider, typed).toString()).as(outsider).doesNotContainIgnoringCase(name);
            }
        }
        api.call(200, director, "POST /api/contacts/" + contact + "/" + end, Map.of());

        assertThat(find("director", name).toString() + find("director", typo)).doesNotContainIgnoringCase(name);
    }

    @Test
    void findsPeopleWhereTheReaderSeesThem() throws Exception {
        PersonView colleague = as.view("professional");
        PersonView chair = as.view("chair");

        assertThat(ids("director", colleague.displayName(), "team-member"))
                .contains(colleague.id().toString());
        assertThat(ids("director", chair.displayName(), "council-member"))
                .contains(chair.id().toString());
        assertThat(ids("director", as.view("auditor").displayName(), "person")).isEmpty();
    }

    @Test
    void findsOnlyTheReadersOwnTasks() throws Exception {
        JsonNode task =
                new Api(mvc, as).get(as.view("director").id(), "/api/tasks").requiredAt("/items/0");
        String name = task.required("name").asString();
        String id = task.required("id").asString();

        assertThat(ids("director", name, "task")).contains(id);
        assertThat(ids("admin", name, "task")).doesNotContain(id);
    }

    @Test
    void aDraftFileIsFoundByTheTeamAndAuditorsUntilItIsWithdrawn() throws Exception {
        String initiative =
                jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
        var upload = multipart("/api/documents")
                .param("initiative", initiative)
                .file(new MockMultipartFile(
                        "file", "anexo_quimbaya.txt", "text/plain", "Borrador".getBytes(StandardCharsets.UTF_8)))
                .header("Authorization", as.bearer("director"));
        String file = json.readTree(
                        mvc.perform(upload).andReturn().getResponse().getContentAsString())
                .required("id")
                .asString();

        for (String typed : List.of("quimbaya", "quimvaya")) {
            assertThat(ids("director", typed, "file")).containsExactly(file);
            assertThat(ids("auditor", typed, "file")).containsExactly(file);
            for (String outsider : List.of("chair", "advisor1", "admin")) {
                assertThat(find(outsider, typed).toString()).as(outsider).doesNotContain("quimbaya");
            }
        }
        new Api(mvc, as)
                .call(
                        200,
                        as.view("director").id(),
                        "POST /api/records/document/" + file + "/annul",
                        Map.of("grounds", "Es de otra empresa"));

        assertThat(find("director", "quimbaya").required("results")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "director, calendario, /calendar, true", "director, calendaryo, /calendar, true",
                "director, necesidades energía, /needs, true",
        "chair, necesidades energía, /needs, false", "admin, webhook, /webhooks, true",
                "director, webhook, /webhooks, false"
    })
    void findsThePagesOfTheReadersMenus(String user, String typed, String path, boolean found) throws Exception {
        List<String> urls = find(user, typed).required("pages").findValuesAsString("url");

        assertThat(urls.stream().anyMatch(it -> it.endsWith(path)))
                .as("%s", urls)
                .isEqualTo(found);
        for (String url : urls) {
            assertThat(open(user, url).getStatus()).as(url).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "chair, archivos",
        "advisor1, archivos",
        "chair, gobierno",
        "director, odontolojia",
        "director, xilofones"
    })
    void noStatementRunsThreeTimes(String user, String typed) throws Exception {
        var request = get("/search").param("q", typed).with(as.visitor(user));
        List<Statements.Statement> statements = Statements.of(() -> Answer.of(mvc, 200, request));

        assertThat(statements.stream().distinct())
                .isNotEmpty()
                .filteredOn(it -> Collections.frequency(statements, it) > 2)
                .isEmpty();
    }

    /** Opens the pages of some records of each type that the user finds, and of some that only the auditor finds. */
    private List<String> disagreements(String user) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (String type : types.all(Searchable.class).stream()
                .map(Searchable::type)
                .distinct()
                .toList()) {
            List<SearchHit> found = all(user, type);
            Stream<SearchHit> hidden = all("auditor", type).stream()
                    .filter(it ->
                            !found.contains(it) && it.url().endsWith(it.id().toString()));
            for (SearchHit hit : Stream.concat(found.stream().limit(PAGES_PER_TYPE), hidden.limit(PAGES_PER_TYPE))
                    .toList()) {
                MockHttpServletResponse page = open(user, hit.url());
                int status = page.getStatus();
                // At a session's address, a team gets a page with only its own items.
                boolean opens = status == 200 && !page.getContentAsString().contains("Puntos de sus iniciativas");
                if (opens != found.contains(hit)) {
                    wrong.add(type + " " + hit.url() + " answers " + status);
                }
            }
        }
        return wrong;
    }

    /** The name of a type finds all its records. */
    private List<SearchHit> all(String user, String type) {
        String label = texts.getMessage("search.type." + type, null, LocaleContextHolder.getLocale());
        return community.as(
                as.view(user).id(), () -> search.find(label.split(" ", 2)[0], new SearchFilter(type, null), ALL));
    }

    private JsonNode find(String user, String typed) throws Exception {
        return json.readTree(
                Answer.of(mvc, 200, get("/api/search").param("q", typed).header("Authorization", as.bearer(user))));
    }

    private List<String> ids(String user, String typed, String type) throws Exception {
        return find(user, typed)
                .required("results")
                .valueStream()
                .filter(it -> it.path("type").asString().equals(type))
                .map(it -> it.path("id").asString())
                .toList();
    }

    private MockHttpServletResponse open(String user, String url) throws Exception {
        return mvc.perform(get(url).with(as.visitor(user))).andReturn().getResponse();
    }
}
