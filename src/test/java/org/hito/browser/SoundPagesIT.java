package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import jakarta.servlet.http.Cookie;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.browser.Visitor.Screen;
import org.hito.journey.ApiClient;
import org.hito.journey.ReadablePaths;
import org.hito.organisation.sheet.OrganisationImport;
import org.hito.organisation.sheet.OrganisationImporter;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Checks accessibility, width and console errors of pages in a browser. A thorough run opens every page on two screens, which differ
 * in language, theme and width. The default run opens a sample of the pages, and the four screens take turns. With
 * {@code -Dhito.test.pages=/actors}, all pages whose path contains that text are opened on two screens.
 */
@DemoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class SoundPagesIT {

    private static final String FILTER = System.getProperty("hito.test.pages", "");
    private static final int LISTED_PAGES = 90;
    private static final int OTHER_ROUTES = 50;

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    OrganisationImporter organisationImporter;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    RecordTypes types;

    @Autowired
    MockMvc mvc;

    private final Map<Screen, Visitor> visitors = new HashMap<>();
    private final Map<String, String> sessions = new HashMap<>();

    /** @param by the user, or empty for an anonymous visitor */
    record Seen(String by, String path, int status) {}

    @TestFactory
    Stream<DynamicTest> pages() throws Exception {
        List<Seen> listed = seen();
        List<Seen> pages = new ArrayList<>(select(listed, Seen::path, LISTED_PAGES));
        pages.addAll(otherRoutes(listed));
        pages.add(new Seen("director", "/initiatives/00000000-0000-0000-0000-000000000000", 404));
        pages.add(new Seen("advisor1", "/people", 403));
        return IntStream.range(0, pages.size())
                .boxed()
                .flatMap(turn -> screens(turn).stream().map(screen -> test(pages.get(turn), screen)));
    }

    @AfterEach
    void closeVisitors() {
        visitors.values().forEach(Visitor::close);
    }

    private static <T> List<T> select(List<T> pages, Function<T, String> path, int sample) {
        return FILTER.isEmpty()
                ? Depth.sample(pages, sample)
                : pages.stream().filter(it -> path.apply(it).contains(FILTER)).toList();
    }

    private static List<Screen> screens(int turn) {
        return Depth.isThorough() || !FILTER.isEmpty()
                ? Screen.PAIRS.get(turn % Screen.PAIRS.size())
                : List.of(Screen.ALL.get(turn % Screen.ALL.size()));
    }

    private DynamicTest test(Seen page, Screen screen) {
        return DynamicTest.dynamicTest(page.by + " " + screen + " " + page.path, () -> {
            Visitor visitor = visitors.computeIfAbsent(screen, it -> new Visitor(port, it));
            if (page.by.isEmpty()) {
                visitor.page.context().clearCookies();
            } else {
                visitor.useSession(session(page.by));
            }
            visitor.open(page.path, page.status).assertNoPageProblems();
        });
    }

    private String session(String user) {
        return sessions.computeIfAbsent(user, as::session);
    }

    /** One page of each route that {@link #seen} leaves out, with the first role that may open it. */
    private List<Seen> otherRoutes(List<Seen> listed) throws Exception {
        Set<String> covered = listed.stream().map(it -> route(it.path)).collect(Collectors.toSet());
        Map<String, List<String>> candidates = new ReadablePaths(
                        mappings, types, jdbc, new ApiClient(port, as), 1, Map.of())
                .all().stream()
                        .filter(it -> !it.startsWith("/api") && !it.contains(".") && !it.endsWith("/report"))
                        .filter(it -> !covered.contains(route(it)))
                        .collect(Collectors.groupingBy(SoundPagesIT::route, TreeMap::new, Collectors.toList()));
        List<Seen> others = new ArrayList<>();
        for (String route : select(List.copyOf(candidates.keySet()), Function.identity(), OTHER_ROUTES)) {
            firstPage(candidates.get(route)).ifPresent(others::add);
        }
        return others;
    }

    private Optional<Seen> firstPage(List<String> paths) throws Exception {
        for (String path : paths) {
            for (String user : List.of("director", "auditor", "admin", "chair")) {
                if (isPage(user, path)) {
                    return Optional.of(new Seen(user, path, 200));
                }
            }
        }
        return Optional.empty();
    }

    private static String route(String path) {
        return ReadablePaths.kind(path.replaceFirst("\\?.*", ""));
    }

    /** False for files, redirects, errors and fragments of a page. */
    private boolean isPage(String person, String path) throws Exception {
        var response = mvc.perform(get(path).cookie(new Cookie("SESSION", session(person))))
                .andReturn()
                .getResponse();
        return response.getStatus() == 200 && response.getContentAsString().contains("<main");
    }

    /** Pages that need a particular record, state, role or query to show their content. */
    private List<Seen> seen() {
        List<Seen> pages = new ArrayList<>();
        String told = id("SELECT initiative::text FROM publication_version WHERE status = 'PUBLISHED' LIMIT 1");
        see(pages, "", "/sign-in", "/forgotten-password", "/public", "/public/initiatives/" + told);
        see(
                pages,
                "director",
                "/initiatives/" + told + "/publications",
                "/initiatives/" + told + "/publications/new",
                "/initiatives/" + told + "/publications/1",
                "/initiatives/" + told + "/communications",
                "/initiatives/" + told + "/communications/new");
        see(pages, "admin", "/communities", "/community", "/community/export");
        see(pages, "chair", "/help", "/help?guide=DIRECTOR", "/help?guide=DIRECTOR&topic=firms");
        for (String person : List.of("director", "professional", "secretary", "chair", "council1", "advisor1")) {
            see(pages, person, "/", "/inbox");
        }
        see(
                pages,
                "director",
                "/cockpit",
                "/cockpit?q=nada",
                "/cockpit/council",
                "/lately",
                "/calendar",
                "/calendar?list=true",
                "/initiatives",
                "/initiatives?q=nada",
                "/initiatives/new",
                "/initiatives/brought-in",
                "/initiatives/brought-in/file",
                "/me",
                "/search?q=energia");
        see(pages, "director", "/search?q=nada", "/search");
        String anchor = "/actors/"
                + id(
                        "SELECT o.id::text FROM organisation o JOIN actor a ON a.organisation = o.id WHERE o.anchor ORDER BY o.name_key LIMIT 1");
        see(
                pages,
                "director",
                "/actors",
                "/actors/new",
                "/actors/imports",
                "/actors/duplicates",
                anchor,
                anchor + "/change");
        see(
                pages,
                "director",
                anchor + "/contacts/new",
                anchor + "/merge?with="
                        + id("SELECT id::text FROM organisation WHERE NOT anchor ORDER BY name_key LIMIT 1"));
        see(pages, "director", imports().toArray(String[]::new));
        see(
                pages,
                "director",
                "/initiatives/"
                        + id("SELECT id::text FROM initiative WHERE phase = 'MOBILISATION' ORDER BY reference LIMIT 1")
                        + "/dossier/formulate-hypothesis/correction");
        String funded = "/initiatives/" + id("SELECT initiative::text FROM resource_plan ORDER BY told_at LIMIT 1")
                + "/funding";
        String given = "/contributions/"
                + id("SELECT contribution::text FROM contribution_movement WHERE kind = 'SPENT' LIMIT 1");
        see(pages, "director", funded, funded + "/new", given, given + "/receipts");
        see(
                pages,
                "director",
                "/initiatives/" + id("SELECT id::text FROM initiative WHERE phase = 'STRATEGY' LIMIT 1") + "/plan");
        String offered = funded.replace("/funding", "/services");
        String service = "/services/" + id("SELECT service::text FROM service_delivery ORDER BY recorded_at LIMIT 1");
        String chosen = id("SELECT id::text FROM organisation WHERE kind = 'FIRM' ORDER BY name_key LIMIT 1");
        see(pages, "director", "/services", offered, offered + "/new", service, service + "/deliver");
        String owed = "/charges/" + id("SELECT delivery::text FROM service_payment ORDER BY recorded_at DESC LIMIT 1");
        see(pages, "director", "/charges", owed, owed + "/payments");
        String measured = "/indicators/" + id("SELECT indicator::text FROM results_baseline_change LIMIT 1");
        String results = "/initiatives/" + id("SELECT initiative::text FROM results_indicator LIMIT 1") + "/results";
        see(
                pages,
                "director",
                results,
                results + "/new",
                results + "/lines",
                results + "/design",
                results + "/design/change",
                results + "/comparison",
                measured,
                measured + "/measurements");
        see(pages, "director", measured + "/targets", measured + "/baseline-changes");
        String drill = results.replace("/results", "/drill");
        String leaving =
                id("SELECT s.institution FROM council_seat s JOIN initiative i ON i.body = s.body WHERE i.id = '"
                        + results.split("/")[2] + "' ORDER BY s.ordinal LIMIT 1");
        see(pages, "director", results.replace("/results", "/continuity"));
        see(pages, "director", drill, drill + "?institution=" + URLEncoder.encode(leaving, StandardCharsets.UTF_8));
        see(pages, "director", service + "/deliver?q=nada", service + "/deliver?firm=" + chosen);
        for (String task : ids("SELECT t.id FROM inbox_task t JOIN initiative i ON i.id = t.initiative "
                + "WHERE t.state = 'OPEN' AND i.demo AND t.seat IS NULL AND NOT t.held")) {
            see(pages, "director", "/tasks/" + task);
        }
        for (String round : ids("SELECT DISTINCT ON (r.status) r.id::text FROM council_round r "
                + "JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative WHERE n.demo")) {
            see(pages, "chair", "/rounds/" + round);
        }
        see(
                pages,
                "council3",
                "/rounds/"
                        + id(
                                "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item "
                                        + "JOIN initiative n ON n.id = i.initiative WHERE n.name = 'Construcción' ORDER BY r.opened_at DESC LIMIT 1"));
        for (String body : ids("SELECT id::text FROM council_body WHERE demo")) {
            see(pages, "secretary", "/bodies/" + body);
            see(pages, "admin", "/bodies/" + body);
        }
        for (String condition : ids("SELECT id::text FROM council_condition LIMIT 2")) {
            see(pages, "chair", "/conditions/" + condition);
        }
        see(pages, "chair", "/conditions", "/conditions?all=true");
        see(pages, "chair", "/decisions", "/decisions?review=DUE");
        String decision = id("SELECT id::text FROM council_round WHERE outcome = 'APPROVED_WITH_CONDITIONS' LIMIT 1");
        see(pages, "chair", "/decisions/" + decision);
        see(pages, "auditor", "/bodies/" + id("SELECT body::text FROM council_item LIMIT 1") + "/members");
        see(
                pages,
                "chair",
                "/sessions/"
                        + id(
                                "SELECT id::text FROM council_session WHERE body IN (SELECT id FROM council_body WHERE kind = 'PROMOTER_COUNCIL') ORDER BY planned LIMIT 1"));
        see(
                pages,
                "chair",
                "/bodies/"
                        + id(
                                "SELECT body::text FROM council_session WHERE body IN (SELECT id FROM council_body WHERE kind = 'PROMOTER_COUNCIL') LIMIT 1")
                        + "/sessions/new");
        for (String minutes : ids(
                "SELECT id::text FROM council_minutes WHERE body IN (SELECT id FROM council_body WHERE kind = 'PROMOTER_COUNCIL') ORDER BY number LIMIT 2")) {
            see(pages, "chair", "/minutes/" + minutes, "/minutes/" + minutes + "/draft");
        }
        see(pages, "chair", "/minutes");
        see(pages, "secretary", "/bodies");
        see(pages, "admin", "/", "/bodies", "/people", "/people/new", "/people?q=nadie");
        see(
                pages,
                "auditor",
                "/people?at=" + id("SELECT (CAST(past_change() AT TIME ZONE 'America/Bogota' AS date) - 40)::text"));
        see(pages, "admin", "/invitations", "/invitations/new", "/invitations/lists", "/me/passkeys");
        see(pages, "admin", "/people/" + id("SELECT id::text FROM person WHERE username = 'chair'"));
        see(pages, "admin", "/people/" + id("SELECT id::text FROM person WHERE username = 'chair'") + "/erasure");
        see(pages, "auditor", "/retention");
        String operating = "/initiatives/" + id("SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo");
        for (String tab :
                List.of("", "/dossier", "/dossier/print", "/actors", "/council", "/story", "/history", "/diagram")) {
            see(pages, "auditor", operating + tab);
        }
        see(pages, "auditor", operating + "/map", operating + "/map?view=SHOULD_BE&component=3");
        String year = operating + "/years/"
                + id(
                        "SELECT min(y.year)::text FROM operation_year y JOIN initiative i ON i.id = y.initiative WHERE i.demo");
        see(pages, "chair", operating + "/years", year, year + "/papers/3", operating + "/founding");
        see(pages, "director", operating + "/agreement", operating + "/agreement/write", operating + "/representation");
        see(pages, "director", operating + "/representation/new", operating + "/needs", operating + "/needs/new");
        see(pages, "director", operating + "/markets", operating + "/markets/new");
        String own = id("SELECT organisation::text FROM person WHERE username = 'firm'");
        see(pages, "director", "/actors/" + own);
        see(pages, "firm", "/firm", "/firm/initiatives/" + operating.split("/")[2] + "/needs", "/me");
        String ahead = "/encounters/" + id("SELECT id::text FROM encounter WHERE status = 'CALLED' LIMIT 1");
        String past = "/encounters/" + id("SELECT id::text FROM encounter WHERE status = 'TOOK_PLACE' LIMIT 1");
        see(pages, "director", operating + "/encounters", operating + "/encounters/new", ahead, ahead + "/door");
        see(pages, "director", past, past + "/deals", past + "/contacts", ahead + "/meetings", ahead + "/changes");
        see(pages, "director", ahead + "/call-off");
        see(pages, "director", "/records/deal/" + id("SELECT id::text FROM encounter_deal LIMIT 1") + "/correct");
        see(pages, "firm", "/firm" + operating + "/directory", "/firm" + operating + "/listing");
        String network = "/networks/" + id("SELECT id::text FROM business_network ORDER BY at LIMIT 1");
        see(pages, "director", operating + "/networks", operating + "/networks/new", network, network + "/events");
        String pulling = "/anchors/" + id("SELECT id::text FROM business_anchor ORDER BY at LIMIT 1");
        see(pages, "director", operating + "/anchors", operating + "/anchors/new", pulling, pulling + "/change");
        String promised = "/commitments/" + id("SELECT commitment::text FROM business_commitment_result LIMIT 1");
        see(pages, "director", operating + "/commitments", promised + "/result");
        for (String action : ids("SELECT y.year || '/actions/' || a.id FROM operation_action a "
                + "JOIN operation_year y ON y.id = a.year JOIN initiative i ON i.id = y.initiative "
                + "WHERE i.demo AND y.status = 'APPROVED' LIMIT 1")) {
            see(pages, "director", operating + "/years/" + action);
        }
        see(pages, "director", operating + "/diagram/times", operating + "/diagram/times/cases");
        see(pages, "director", "/performance?model=phase-mobilisation");
        see(pages, "auditor", operating + "/history/3", operating + "/history/verification");
        see(pages, "director", "/initiatives/" + id("SELECT id::text FROM initiative WHERE name = 'Construcción'"));
        see(pages, "director", operating + "/enrolments", operating + "/enrolments/new");
        see(pages, "director", operating + "/direction", operating + "/direction/new");
        see(pages, "chair", "/me/notifications", "/mails");
        String mail = "/mails/" + id("SELECT id::text FROM notification_mail ORDER BY at DESC LIMIT 1");
        see(pages, "chair", "/mails?to=all", mail, mail + "/html");
        see(pages, "admin", "/mail-queue", "/incidents", "/setup-warnings", "/me/accounts", "/newcomers");
        see(
                pages,
                "auditor",
                "/",
                "/audit",
                "/audit/system",
                "/audit/alarms",
                "/audit/search?words=consejo",
                "/audit/sample?seed=7",
                "/audit/sample?of=expenses&seed=7",
                "/audit/readers",
                "/audit/sample/proof?seed=7",
                "/audit/clues",
                "/audit/clues?clue=LATE",
                "/audit/clues?clue=SAME_FIRM",
                "/versions",
                "/versions?of=record-commitments:1",
                "/versions?of=phase-mobilisation:1",
                "/audit/times?model=phase-mobilisation",
                "/audit/times/cases?model=council-approval",
                "/findings",
                "/findings/new",
                "/gate-decisions",
                "/audit/sample?of=gates&seed=1",
                "/audit/proof",
                "/audit/bodies/" + id("SELECT id::text FROM council_body LIMIT 1"),
                "/audit/verification");
        return pages;
    }

    /**
     * Imports a file with a valid line, an invalid line and a correction to the register. The columns are mapped first, then
     * the file is read.
     */
    private List<String> imports() {
        String known = id(
                "SELECT name FROM organisation WHERE municipality IS NOT NULL AND kind = 'FIRM' ORDER BY name_key LIMIT 1");
        byte[] file =
                ("Razón social;Tipo;Municipio;CIIU\nAlfarería de Prueba;Empresa;Chía;2393\nSin Clase;Colectivo;;\n"
                                + known + ";Empresa;Leticia;\n")
                        .getBytes(StandardCharsets.UTF_8);
        UUID director = UUID.fromString(id("SELECT id::text FROM person WHERE username = 'director'"));
        return currentUser.as(ActingUser.person(director), () -> {
            OrganisationImport read = organisationImporter.read(
                    new UploadedFile("Empresas renovadas.csv", file),
                    org.hito.spreadsheet.mapping.Answers.NONE,
                    null,
                    null);
            return List.of(Upload.columnsPath(read.file()), "/actors/imports/" + read.id());
        });
    }

    private static void see(List<Seen> pages, String by, String... paths) {
        for (String path : paths) {
            pages.add(new Seen(by, path, 200));
        }
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForObject(sql, String.class));
    }

    private List<String> ids(String sql) {
        return jdbc.queryForList(sql, String.class);
    }
}
