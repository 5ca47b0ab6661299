package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.journey.RoundTripCounter.User;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pages, API reads and commands send no more SQL statements than their {@link Snapshot} allows. The test has a fixed
 * date, so the counts do not depend on the day. If you raise one, give the reason in the commit.
 */
@HitoTest
@AtDepth(Depth.CI)
class RoundTripsIT {

    private static final Instant NOW = Instant.parse("2029-03-06T15:00:00Z");
    private static final String TODAY = "2029-03-06";
    private static final Map<String, String> GROUNDS = Map.of("grounds", "Cambiaron las prioridades");

    private enum Channel {
        API,
        PAGE
    }

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Autowired
    Community community;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CreationFixture creation;

    @Autowired
    CouncilFixture councils;

    private RoundTripCounter counter;
    private Channel channel;

    @Test
    void noRouteSendsMoreStatementsThanBefore() throws Exception {
        clock.moveTo(NOW);
        try (RoundTripCounter opened = new RoundTripCounter(mvc, as, jdbc)) {
            counter = opened;
            User auditor = new User("auditor", community.person("auditor", "AUDITOR"));
            for (Channel next : List.of(Channel.API, Channel.PAGE, Channel.API, Channel.PAGE)) {
                channel = next;
                initiative(auditor);
                council(auditor);
            }
            counter.read(auditor, "/audit", "/audit/search", "/api/audit/search", "/initiatives", "/decisions");
        }

        SortedMap<String, Integer> actual = counter.counts();
        SortedMap<String, String> limits = Snapshot.expected("round-trips.txt", actual);
        assertThat(actual.keySet()).containsExactlyElementsOf(limits.keySet());
        assertThat(actual.keySet().stream()
                        .filter(route -> actual.get(route) > Integer.parseInt(limits.get(route)))
                        .map(route -> "%s: %d instead of %s".formatted(route, actual.get(route), limits.get(route))))
                .isEmpty();
    }

    private void initiative(User auditor) throws Exception {
        Stage stage = creation.registered();
        User director = new User("director", stage.director());
        String initiative = "/initiatives/" + stage.initiative();
        List<String> firms = List.of(firm(stage), firm(stage), firm(stage));
        marketsAndNeeds(director, initiative, firms.get(0));
        network(director, initiative, firms);
        contributions(director, stage.initiative());

        // after the commands through the API, the pages have something to show; once more would only take time
        if (channel == Channel.API) {
            for (String tab : List.of("", "/actors", "/funding", "/markets", "/networks", "/needs", "/history")) {
                counter.read(director, initiative + tab, "/api" + initiative + tab);
            }
            counter.read(director, "/inbox", "/api/tasks", "/cockpit", "/calendar", "/lately", "/search?q=telares");
            counter.read(director, "/actors/" + firms.get(0), initiative + "/dossier", initiative + "/results");
            counter.read(director, "/tasks/" + first(director, "/api/tasks"));
            counter.read(
                    auditor, initiative, initiative + "/funding", initiative + "/history", initiative + "/history/1");
        }

        command(director, initiative + "/hold", Map.of("grounds", "Faltan recursos", "until", "2029-04-10"));
        command(director, initiative + "/resume", GROUNDS);
        command(director, initiative + "/withdraw", GROUNDS);
    }

    private void marketsAndNeeds(User director, String initiative, String firm) throws Exception {
        create(
                director,
                initiative + "/markets",
                initiative + "/markets/new",
                Map.of(
                        "firm",
                        firm,
                        "market",
                        "EC",
                        "stage",
                        "REGULAR",
                        "reachedOn",
                        TODAY,
                        "evidence",
                        "Factura",
                        "helped",
                        "NOTHING"));
        create(
                director,
                initiative + "/needs",
                initiative + "/needs/new",
                Map.of("firm", firm, "what", "Vender en Panamá", "source", "VISIT", "saidOn", TODAY));
        String need = "/needs/" + first(director, "/api" + initiative + "/needs");
        form(director, need + "/answer", Map.of("answer", "NOTHING", "words", "Lo hace ya la Cámara"));
        read(director, need);
    }

    private void network(User director, String initiative, List<String> firms) throws Exception {
        create(
                director,
                initiative + "/networks",
                initiative + "/networks/new",
                Map.of(
                        "name",
                        "Red de compras",
                        "purpose",
                        "Comprar hilo",
                        "foundedOn",
                        TODAY,
                        "firms",
                        firms.subList(0, 2),
                        "rules",
                        "Un voto cada una"));
        String network = "/networks/" + first(director, "/api" + initiative + "/networks");
        read(director, network);
        formPage(director, network + "/join");
        form(director, network + "/join", Map.of("firm", firms.get(2), "day", TODAY));
        form(
                director,
                network + "/events",
                Map.of("kind", "PURCHASE", "day", TODAY, "firms", firms.subList(0, 2), "words", "Hilo", "amount", 900));
        form(director, network + "/leave", Map.of("firm", firms.get(2), "day", TODAY));
    }

    private void contributions(User director, UUID initiative) throws Exception {
        String withdrawn = contribution(director, initiative);
        command(director, withdrawn + "/withdraw", GROUNDS);
        String received = contribution(director, initiative);
        formPage(director, received + "/receipts");
        form(director, received + "/receipts", Map.of("day", TODAY, "amount", 500, "concept", "Desembolso"));
        form(director, received + "/spendings", Map.of("day", TODAY, "amount", 200, "concept", "Estudio"));
        read(director, received);
    }

    private String contribution(User director, UUID initiative) throws Exception {
        Map<String, Object> data = new HashMap<>(Map.of(
                "project",
                "INITIATIVE",
                "source",
                "COOPERATION",
                "form",
                "CASH",
                "amount",
                1000,
                "currency",
                "COP",
                "due",
                "2029-12-14",
                "purpose",
                "Estudios"));
        data.put("initiative", initiative.toString());
        data.put("contributor", "Fundación " + UUID.randomUUID());
        create(director, "/contributions", "/initiatives/" + initiative + "/funding/new", data);
        return "/contributions/" + first(director, "/api/contributions?initiative=" + initiative);
    }

    private void council(User auditor) throws Exception {
        SubmittedMilestone council = councils.council(3);
        User chair = new User("chair", council.chair());
        User member = new User("member", council.members().get(1));
        String round = "/rounds/" + councils.last(council).id();
        read(member, round);
        command(member, round + "/questions", Map.of("text", "¿Cuántas empresas participan?"));
        if (channel == Channel.API) {
            counter.sendJson(
                    member, HttpMethod.PUT, "/api" + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE")));
        } else {
            counter.submitPage(member, round + "/ballot", Map.of("vote", "APPROVE"));
        }
        councils.vote(council, 1, Vote.APPROVE_WITH_CONDITIONS);
        councils.vote(council, 0, Vote.APPROVE_WITH_CONDITIONS);
        read(auditor, round);

        String condition = "/conditions/" + first(chair, "/api/conditions?initiative=" + council.initiative());
        read(chair, condition);
        command(chair, condition + "/extend", Map.of("grounds", "La notaría tarda", "until", "2031-06-03"));
        command(chair, condition + "/ask", GROUNDS);
        session(council, chair, member);
    }

    private void session(SubmittedMilestone council, User chair, User member) throws Exception {
        String body = "/bodies/" + council.body();
        councils.strategic(council, "Prioridades del año");
        Map<String, Object> data = new HashMap<>(JsonPath.<Map<String, Object>>read(
                SessionClient.withRunningVotes(JsonMapper.shared()
                                .readTree(json(chair, "/api/forms/convene-session?body=" + council.body())))
                        .toString(),
                "$"));
        data.keySet().retainAll(List.of("body", "date", "time", "items", "secretary", "notice"));
        data.putAll(Map.of("minutes", 90, "mode", "MIXED", "place", "Sala 3"));
        create(chair, "/sessions", body + "/sessions/new", data);
        String session = "/sessions/" + first(chair, "/api/sessions?body=" + council.body());
        read(chair, session);
        read(chair, body);
        command(member, session + "/apologies", Map.of("grounds", "Estoy de viaje"));
        command(chair, session + "/move", Map.of("date", "2029-04-17", "time", "10:00", "grounds", "No hay sala"));
        command(chair, session + "/cancel", GROUNDS);
    }

    private void read(User user, String path) throws Exception {
        counter.read(user, channel == Channel.API ? "/api" + path : path);
    }

    private void formPage(User user, String path) throws Exception {
        if (channel == Channel.PAGE) {
            counter.read(user, path);
        }
    }

    /** A form whose page has another path than its API route. */
    private void create(User user, String resource, String page, Map<String, ?> data) throws Exception {
        formPage(user, page);
        form(user, channel == Channel.API ? resource : page, data);
    }

    private void form(User user, String path, Map<String, ?> data) throws Exception {
        command(user, path, channel == Channel.API ? Map.of("data", data) : data);
    }

    private void command(User user, String path, Map<String, ?> fields) throws Exception {
        if (channel == Channel.API) {
            counter.sendJson(user, HttpMethod.POST, "/api" + path, fields);
        } else {
            counter.submitPage(user, path, fields);
        }
    }

    private String firm(Stage stage) {
        String name = "Telares " + UUID.randomUUID();
        return community.inTransaction(() -> {
            register.register(stage.initiative(), List.of(KnownFirm.named(name)));
            return register.resolve(stage.initiative(), name).orElseThrow().toString();
        });
    }

    private String first(User user, String list) {
        List<String> ids = JsonPath.read(json(user, list), "$.items[*].id");
        assertThat(ids).as(list).isNotEmpty();
        return ids.get(0);
    }

    private String json(User user, String path) {
        return Answer.of(mvc, 200, get(path).with(as.person(user.id())));
    }
}
