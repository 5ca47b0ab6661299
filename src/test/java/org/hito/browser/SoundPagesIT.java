package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.browser.Visitor.Screen;
import org.hito.journey.ApiClient;
import org.hito.journey.ReadablePaths;
import org.hito.organisation.sheet.ActorImport;
import org.hito.organisation.sheet.OrganisationImporter;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Every page, as somebody who may open it sees it, in both languages and schemes, on a desk and on a phone. */
@DemoTest
@ExtendWith(Browsers.class)
class SoundPagesIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    OrganisationImporter files;

    @Autowired
    CurrentActor currentActor;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    RecordTypes types;

    @Autowired
    MockMvc mvc;

    private String before = "";
    private @Nullable Visitor visitor;

    /** @param by who looks, empty for somebody who has not signed in */
    record Seen(String by, String path, int status) {}

    record Look(Seen page, Screen screen) {

        String before() {
            return page.by + " " + screen;
        }
    }

    /** One after the other by who looks at which screen, so that each comes once. */
    @TestFactory
    Stream<DynamicTest> pages() throws Exception {
        List<Seen> seen = seen();
        seen.addAll(otherRoutes(seen));
        return IntStream.range(0, seen.size())
                .boxed()
                .flatMap(at -> Screen.PAIRS.get(at % Screen.PAIRS.size()).stream()
                        .map(screen -> new Look(seen.get(at), screen)))
                .sorted(Comparator.comparing(Look::before))
                .map(it -> DynamicTest.dynamicTest(
                        it.before() + " " + it.page.path,
                        () -> visitor(it).open(it.page.path, it.page.status).mustBeSound()))
                .onClose(this::leave);
    }

    private Visitor visitor(Look look) {
        if (visitor == null || !before.equals(look.before())) {
            leave();
            before = look.before();
            visitor = look.page.by.isEmpty()
                    ? new Visitor(port, look.screen)
                    : Visitor.withSession(port, look.screen, as.session(look.page.by));
        }
        return visitor;
    }

    private void leave() {
        if (visitor != null) {
            visitor.close();
        }
    }

    /** One page of every route that {@link #seen} leaves out, opened by the first role that may. */
    private List<Seen> otherRoutes(List<Seen> chosen) throws Exception {
        Set<String> covered = chosen.stream().map(it -> route(it.path)).collect(Collectors.toSet());
        List<Seen> others = new ArrayList<>();
        for (String path : new ReadablePaths(mappings, types, jdbc, new ApiClient(port, as), 1, Map.of()).all()) {
            if (path.startsWith("/api") || path.contains(".") || path.endsWith("/report")) {
                continue;
            }
            for (String person : List.of("director", "auditor", "admin", "chair")) {
                if (!covered.contains(route(path)) && isPage(person, path)) {
                    covered.add(route(path));
                    others.add(new Seen(person, path, 200));
                }
            }
        }
        return others;
    }

    private static String route(String path) {
        return path.replaceFirst("\\?.*", "").replaceAll("[0-9a-f]{8}-[0-9a-f-]{27}|\\d+", "*");
    }

    /** False for files, redirects, errors and fragments of a page. */
    private boolean isPage(String person, String path) throws Exception {
        var response =
                mvc.perform(get(path).with(as.visitor(person))).andReturn().getResponse();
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
                anchor + "/contacts",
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
        see(pages, "auditor", "/people?at=" + id("SELECT (current_date - 40)::text"));
        see(pages, "admin", "/invitations", "/invitations/new", "/invitations/lists", "/me/passkeys");
        see(pages, "admin", "/people/" + id("SELECT id::text FROM person WHERE username = 'chair'"));
        see(pages, "admin", "/people/" + id("SELECT id::text FROM person WHERE username = 'chair'") + "/erasure");
        see(pages, "auditor", "/retention");
        String operating = "/initiatives/" + id("SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo");
        for (String tab : List.of("", "/dossier", "/dossier/print", "/actors", "/council", "/history", "/diagram")) {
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
        see(
                pages,
                "director",
                "/deals/" + id("SELECT id::text FROM encounter_deal WHERE encounter IS NOT NULL LIMIT 1")
                        + "/correction");
        see(
                pages,
                "director",
                "/deals/" + id("SELECT id::text FROM encounter_deal WHERE encounter IS NULL LIMIT 1") + "/edit");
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
                "/audit/proof",
                "/audit/bodies/" + id("SELECT id::text FROM council_body LIMIT 1"),
                "/audit/verification");
        pages.add(new Seen("director", "/initiatives/00000000-0000-0000-0000-000000000000", 404));
        pages.add(new Seen("advisor1", "/people", 403));
        return pages;
    }

    /** A file with a good line, a wrong one and one that corrects the register: what its columns hold is asked, then it is read. */
    private List<String> imports() {
        String known = id(
                "SELECT name FROM organisation WHERE municipality IS NOT NULL AND kind = 'FIRM' ORDER BY name_key LIMIT 1");
        byte[] file = ("Razón social;Tipo;Municipio;CIIU\nAlfarería de Prueba;Empresa;Chía;2393\nSin Clase;Gremio;;\n"
                        + known + ";Empresa;Leticia;\n")
                .getBytes(StandardCharsets.UTF_8);
        UUID director = UUID.fromString(id("SELECT id::text FROM person WHERE username = 'director'"));
        return currentActor.as(Actor.person(director), () -> {
            ActorImport read = files.read(
                    new UploadedFile("Empresas renovadas.csv", file), org.hito.spreadsheet.mapping.Answers.NONE, null);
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
