package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.command.Commands;
import org.hito.journey.Crawler.Response;
import org.hito.platform.layout.AsOfPaths;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.ValidatesResponses;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Crawls the application with the demo data once, then checks the responses for errors, missing texts and leaks. Every
 * role requests every GET route and follows the links that it is shown. A thorough run does so for several records of
 * each kind.
 */
@DemoTest
@TestInstance(Lifecycle.PER_CLASS)
@ValidatesResponses
@AtDepth(Depth.CI)
class EveryPageIT {

    private static final List<String> ROLES = List.of(
            "admin", "auditor", "director", "professional", "secretary", "chair", "council1", "advisor1", "firm");

    /** Has the role of council1, but is recused from one vote. */
    private static final List<String> MORE_USERS = Depth.of(List.of(), List.of("council3"));

    private static final List<String> USERS =
            Stream.concat(ROLES.stream(), MORE_USERS.stream()).toList();

    private static final int RECORDS_OF_A_KIND = 3;

    /** What a page shows for a message key that has no text. */
    private static final Pattern MISSING_TEXT = Pattern.compile("\\?\\?[\\w.-]+_e[sn]\\w*\\?\\?");

    private static final Pattern ABOUT_AN_INITIATIVE = Pattern.compile(
            "/initiatives/[0-9a-f-]{36}(/(dossier|dossier\\.pdf|actors|funding|services|projects|council|history|diagram|story))?"
                    + "|/api/initiatives/[0-9a-f-]{36}(/(dossier|dossier\\.pdf|actors|funding|history|processes|story))?");

    @LocalServerPort
    int port;

    @Autowired
    RecordTypes types;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    Commands commands;

    @Autowired
    AsOfPaths asOf;

    @Autowired
    Clock clock;

    private final Map<String, Crawler> crawlers = new LinkedHashMap<>();
    private final Set<String> missingTexts = new ConcurrentSkipListSet<>();
    private Map<String, List<String>> routes;
    private String markedInitiative;
    private MarkedRecords marked;
    private ConfidentialText confidential;
    private RepeatedStatements repeated;
    private CommandsInThePast past;

    @BeforeAll
    void crawl() throws Exception {
        ApiClient client = new ApiClient(port, as);
        markedInitiative =
                jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
        marked = new MarkedRecords(client, jdbc, markedInitiative);
        marked.create();
        routes = new ReadablePaths(mappings, types, jdbc, client, RECORDS_OF_A_KIND, Map.of()).byRoute();
        confidential = new ConfidentialText(
                jdbc,
                markedInitiative,
                marked.ids.get("projects"),
                new ReadablePaths(mappings, types, jdbc, client, 1, marked.ids).all(),
                asOf,
                clock.instant());
        repeated = new RepeatedStatements(jdbc);
        past = new CommandsInThePast(commands, asOf, clock.instant());
        USERS.forEach(user -> crawlers.put(user, new Crawler(port, as, user, this::check)));

        for (String user : RepeatedStatements.USERS) {
            repeated.crawl(user, crawlers.get(user));
        }
        RouteCoverage coverage = new RouteCoverage(routes);
        USERS.parallelStream().forEach(user -> crawlRoutes(user, coverage));
    }

    /** The particular paths come first, so that only the remaining routes need another request. */
    private void crawlRoutes(String user, RouteCoverage coverage) {
        Crawler crawler = crawlers.get(user);
        int turn = USERS.indexOf(user);
        if (ConfidentialText.OUTSIDERS.contains(user)) {
            confidential.crawl(user, crawler);
        }
        if (user.equals("auditor") && Depth.isThorough()) {
            coverage.requestAll(crawler);
        }
        crawler.visit("/");
        crawler.followLinks();
        // an auditor may read nearly everything, and a director may open most forms
        if (user.equals("auditor") || user.equals("director")) {
            coverage.openEveryKind(crawler, turn);
        }
        coverage.requestEveryRoute(crawler, turn);
        crawler.followLinks();
        if (CommandsInThePast.USERS.contains(user)) {
            past.crawl(user, crawler, routes.values());
        }
    }

    private void check(Response response) {
        if (response.text().contains("??")) {
            MISSING_TEXT
                    .matcher(response.text())
                    .results()
                    .forEach(key -> missingTexts.add(key.group() + " on " + response.path()));
        }
        confidential.check(response);
    }

    @Test
    void everyRoleRequestsEveryRoute() {
        crawlers.forEach((user, crawler) -> routes.forEach((route, paths) -> assertThat(paths)
                .as(user + " " + route)
                .anyMatch(it -> crawler.requestedKinds().contains(ReadablePaths.kind(it)))));
    }

    @Test
    void noReadRequestReturnsAServerError() {
        List<String> failures = new ArrayList<>();
        crawlers.forEach((user, crawler) -> crawler.statuses().forEach((path, status) -> {
            if (status >= 500) {
                failures.add(user + " " + status + " " + path);
            }
        }));

        assertThat(failures).isEmpty();
        assertThat(opened("auditor"))
                .isGreaterThan(crawlers.get("auditor").requestedKinds().size() / 2)
                .isGreaterThan(opened("chair"));
        assertThat(opened("director")).isGreaterThan(opened("admin"));
    }

    private int opened(String user) {
        return crawlers.get(user).openedKinds().size();
    }

    @Test
    void everyMessageKeyHasAText() {
        assertThat(missingTexts).isEmpty();
    }

    @Test
    void noPageHasALinkThatItsReaderCannotOpen() {
        assertThat(crawlers.values().stream().flatMap(it -> it.deadLinks().stream()))
                .isEmpty();
        crawlers.forEach((user, crawler) ->
                assertThat(crawler.linkCount()).as(user).isGreaterThan(user.equals("firm") ? 5 : 10));
    }

    @Test
    void anAuditorReadsEverythingAboutEveryInitiativeInBothLanguages() {
        Crawler auditor = crawlers.get("auditor");
        List<String> paths = routes.values().stream()
                .flatMap(it -> Depth.sample(it, 2).stream())
                .filter(ABOUT_AN_INITIATIVE.asMatchPredicate())
                .toList();

        assertThat(paths).isNotEmpty().allSatisfy(path -> {
            assertThat(auditor.visit(path)).as(path).isEqualTo(200);
            assertThat(auditor.visit(path + "?lang=en"))
                    .as(path + " in English")
                    .isEqualTo(200);
        });
    }

    @Test
    void noPageRunsAStatementThreeTimes() {
        assertThat(repeated.findings).isEmpty();
        assertThat(repeated.unrecorded).isEmpty();
        for (String user : RepeatedStatements.USERS) {
            assertThat(repeated.linkedPagesByUser.get(user)).as(user).isGreaterThan(15);
        }
    }

    /** Fewer statements than the director has initiatives. */
    @ParameterizedTest
    @ValueSource(strings = {"/cockpit", "/cockpit/council"})
    void initiativeListsLoadMilestonesInBatches(String path) {
        Response response = crawlers.get("director").getWithStatements(path);

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.statements())
                .filteredOn(it -> it.sql().contains("initiative_milestone"))
                .isNotEmpty()
                .hasSizeLessThan(5);
    }

    @Test
    void asOfPagesOfferNoCommands() {
        assertThat(past.findings).isEmpty();
        for (String user : CommandsInThePast.USERS) {
            assertThat(past.pagesByUser.get(user)).as(user).isGreaterThan(5);
        }
    }

    @Test
    void advisersFindNoConfidentialText() {
        assertThat(confidential.marksByPath("advisor1")).isEmpty();
    }

    @Test
    void aCouncilMemberFindsOnlyAProposedConditionAndOnlyWithTheVote() {
        assertThat(confidential.marksByPath("council1")).isNotEmpty().allSatisfy((path, marks) -> {
            assertThat(marks).as(path).containsExactly(MarkedRecords.PROPOSAL);
            assertThat(path).matches("(/api)?/(rounds|tasks).*");
        });
    }

    @ParameterizedTest
    @CsvSource({"advisor1, 0", "council1, 1"})
    void consultedUserReadsTheProjectsSheetStageAndTotalsButNotItsExpenses(String user, int index) {
        Crawler reader = crawlers.get(user);
        String path = "/api/projects/" + marked.ids.get("projects").get(index);
        JsonNode seen = JsonMapper.shared().readTree(reader.get(path).text());
        JsonNode whole =
                JsonMapper.shared().readTree(crawlers.get("director").get(path).text());

        for (String field : List.of("stage", "gate", "status", "budget", "summary", "objective")) {
            assertThat(seen.required(field)).as(field).isEqualTo(whole.required(field));
        }
        assertThat(seen.at("/budget/spent").asLong()).isPositive();
        assertThat(seen.path("contributions")).isEmpty();
        assertThat(reader.visit(path + "/sheets/1")).isEqualTo(200);
        assertThat(reader.visit(path + "/spendings")).isEqualTo(403);
        assertThat(reader.visit(path + "/report.pdf")).isEqualTo(403);
        assertThat(reader.statuses()).anySatisfy((asked, status) -> {
            assertThat(asked).startsWith(path + "?at=");
            assertThat(status).isEqualTo(200);
        });
    }

    @Test
    void anAdministratorFindsConfidentialTextOnlyInTheExportOfTheWholeCommunity() {
        assertThat(confidential.marksByPath("admin")).containsOnlyKeys("/api/community/export.zip");
    }

    @Test
    void anotherFirmFindsOnlyItsInvitationToTheFirmEvent() {
        String encounter = MarkedRecords.MARK + "conveneencounter";
        List<String> listed = List.of(encounter + "name", encounter + "place");
        List<String> invitation =
                List.of(encounter + "name", encounter + "place", encounter + "purpose", encounter + "agenda");

        assertThat(confidential.marksByPath("firm"))
                .isNotEmpty()
                .allSatisfy((path, marks) -> assertThat(marks)
                        .as(path)
                        .hasSameElementsAs(path.startsWith("/firm/questions/") ? invitation : listed));
    }

    @Test
    void theTeamFindsAllConfidentialText() {
        Stream<String> found = Stream.of(
                        "/initiatives/" + markedInitiative + "/history.json",
                        "/api/anchors/" + marked.ids.get("anchors").get(0),
                        "/api/actors/" + marked.ids.get("actors").get(0) + "/contacts")
                .map(crawlers.get("director")::get)
                .flatMap(it -> ConfidentialText.marks(it).stream());

        assertThat(found).isNotEmpty().hasSameElementsAs(marked.marks);
    }

    @Test
    void noMailToSomebodyOutsideTheTeamHasConfidentialText() {
        assertThat(jdbc.queryForList("""
                        SELECT p.username FROM notification_mail m JOIN person p ON p.id = m.person
                        WHERE m::text LIKE ? AND p.id NOT IN (SELECT person FROM initiative_member WHERE initiative = ?::uuid)
                        """, String.class, "%" + MarkedRecords.MARK + "%", markedInitiative))
                .isEmpty();
    }
}
