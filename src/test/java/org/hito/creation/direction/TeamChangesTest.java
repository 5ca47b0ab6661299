package org.hito.creation.direction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.AccountProvisioning;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

@MailTest
class TeamChangesTest extends AuditedCommandsCheck {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    People people;

    @Autowired
    AccountProvisioning provisioning;

    @Autowired
    Mailbox mailbox;

    @Autowired
    SessionClient sessions;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityCalendar calendar;

    private Api api;
    private UUID admin;
    private Stage stage;
    private String initiative;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
        admin = fixture.person("admin", "ADMINISTRATOR");
        stage = fixture.registered();
        initiative = "/api/initiatives/" + stage.initiative();
    }

    TeamChangesTest() {
        super("initiative", "todo", "indicator");
    }

    @Test
    void aReplacedProfessionalLosesAccessAndTheSuccessorTakesOver() {
        mailbox.create(stage.director());
        UUID leaving = joined("PROFESSIONAL");
        UUID successor = joined("PROFESSIONAL");
        String todo = todoFor(leaving);
        String indicator = indicatorOf(leaving);
        String task =
                "/api/tasks/" + api.get(leaving, "/api/tasks").at("/items/0/id").asString();
        api.call(200, leaving, "POST " + task + "/claim", null);

        api.call(
                204,
                admin,
                "DELETE " + initiative + "/team/" + username(leaving) + "?successor=" + username(successor),
                null);

        api.call(404, leaving, "GET " + initiative, null);
        assertThat(team())
                .contains(username(successor) + " PROFESSIONAL")
                .doesNotContain(username(leaving) + " PROFESSIONAL");
        assertThat(api.get(successor, todo).path("assignee").asString()).isEqualTo(successor.toString());
        assertThat(api.get(successor, indicator).path("responsible").asString()).isEqualTo(username(successor));
        api.call(200, successor, "POST " + task + "/claim", null);
        assertThat(api.page(stage.director(), "/inbox")).contains("ingresó al equipo", "salió del equipo");
        assertThat(mailbox.of(stage.director())).anyMatch(it -> it.plain().contains("salió del equipo"));
        assertThat(api.page(stage.director(), "/initiatives/" + stage.initiative() + "/history"))
                .contains("quedó a cargo de "
                        + people.find(successor).orElseThrow().displayName());
    }

    @Test
    void onlyTheDirectorAndAdministratorsChangeTheTeamAndNotEverybodyCanJoin() {
        String add = "POST " + initiative + "/team";
        UUID professional = joined("PROFESSIONAL");
        Map<String, String> newcomer = member(fixture.person("new", "PROFESSIONAL"), "PROFESSIONAL");
        api.call(403, professional, add, newcomer);
        api.call(403, fixture.chair(stage), add, newcomer);
        api.call(404, fixture.person("other", "DIRECTOR"), add, newcomer);

        roles(admin, "ADMINISTRATOR", "SECRETARY");
        api.call(403, admin, add, member(admin, "SECRETARY"));
        UUID adviser = fixture.adviser(stage);
        roles(adviser, "PROFESSIONAL");
        api.call(409, admin, add, member(adviser, "PROFESSIONAL"));
        api.call(409, admin, add, member(fixture.person("auditor", "AUDITOR"), "PROFESSIONAL"));
        api.call(409, admin, add, member(professional, "SECRETARY"));
        api.call(409, admin, add, member(professional, "PROFESSIONAL"));
        api.call(422, admin, add, member(professional, "DIRECTOR"));
        api.call(422, admin, add, Map.of("person", "nobody", "role", "SECRETARY"));
        api.call(409, admin, "DELETE " + initiative + "/team/" + username(stage.director()), null);
        api.call(404, admin, "DELETE " + initiative + "/team/" + username(adviser), null);
        api.call(403, professional, "DELETE " + initiative + "/team/" + username(professional), null);

        roles(stage.director(), "DIRECTOR", "SECRETARY");
        api.call(201, stage.director(), add, member(stage.director(), "SECRETARY"));
    }

    @Test
    void losingTheRoleOrTheAccountEndsTheMembership() {
        UUID secretary = joined("SECRETARY");
        UUID disabled = joined("PROFESSIONAL");
        UUID byRule = joined("PROFESSIONAL");
        String todo = todoFor(secretary);

        roles(secretary);
        api.call(200, admin, "PATCH /api/people/" + disabled, Map.of("enabled", false));
        api.call(200, admin, "PATCH /api/people/" + disabled, Map.of("enabled", true));
        fixture.inTransaction(() -> provisioning.syncRoles(byRule, Map.of(Role.PROFESSIONAL, "staff"), Map.of()));

        for (UUID former : List.of(secretary, disabled, byRule)) {
            api.call(404, former, "GET " + initiative + "/contributions", null);
        }
        assertThat(api.get(stage.director(), todo).path("assignee").asString())
                .isEqualTo(stage.director().toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSecretaryWhoLeavesLosesTheSessionThatSheConvened(boolean byRole) {
        UUID secretary = joined("SECRETARY");
        fixture.completeAllSteps(stage);
        String round = "/api/rounds/"
                + api.get(secretary, "/api/rounds").at("/items/0/id").asString();
        ObjectNode form =
                sessions.filled(secretary, fixture.initiative(stage).body()).put("secretary", username(secretary));
        form.putArray("others").addObject().put("title", "Informe").put("text", "Aprobar el informe de gestión");
        form.putArray("items").add(api.get(secretary, round).at("/item/id"));
        String session = sessions.convened(secretary, form);

        if (byRole) {
            roles(secretary);
        } else {
            api.call(204, stage.director(), "DELETE " + initiative + "/team/" + username(secretary), null);
        }

        api.call(404, secretary, "GET " + session, null);
        api.call(404, secretary, "GET " + round, null);
        assertThat(api.get(secretary, "/api/rounds").path("items")).isEmpty();
        assertThat(api.get(secretary, "/api/sessions").path("items")).isEmpty();
        assertThat(sessions.tasks(secretary)).isEmpty();
        assertThat(api.page(secretary, "/inbox")).contains("Usted ya no hace parte del equipo");
        assertThat(api.page(fixture.chair(stage), session.replace("/api", ""))).contains("ya no ejerce la secretaría");
        assertThat(api.page(fixture.chair(stage), "/inbox")).contains("quedó sin secretaría");
    }

    @Test
    void aFormerChairReadsTheirVoteWithoutLinksToTheInitiative() {
        UUID chair = fixture.chair(stage);
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        String round =
                "/rounds/" + api.get(chair, "/api/rounds").at("/items/0/id").asString();
        String page = "/initiatives/" + stage.initiative();
        assertThat(api.page(chair, round)).contains(page + "/dossier");
        String body = "/api/bodies/" + fixture.initiative(stage).body();

        api.call(
                200,
                admin,
                "PUT " + body + "/seats/"
                        + api.get(admin, body).at("/seats/0/seat").asString() + "/holder",
                Map.of("person", username(fixture.person("successor", null))));

        assertThat(api.page(chair, round))
                .contains("no tiene acceso a este documento")
                .doesNotContain(page);
    }

    @Test
    void anInitiativeWithoutADirectorSaysSoUntilOneIsNamed() {
        UUID professional = joined("PROFESSIONAL");
        String todo = todoFor(stage.director());
        String page = "/initiatives/" + stage.initiative();
        assertThat(api.page(professional, page)).doesNotContain("Nadie dirige");

        roles(stage.director());

        api.call(404, stage.director(), "GET " + initiative, null);
        assertThat(api.page(professional, page)).contains("Nadie dirige");
        assertThat(api.page(admin, "/inbox")).contains(fixture.initiative(stage).name());

        UUID successor = fixture.person("successor", "DIRECTOR");
        api.call(
                200,
                admin,
                "POST " + initiative + "/direction",
                Map.of(
                        "data",
                        Map.of("kind", "SUCCESSOR", "person", username(successor), "grounds", "Renunció al cargo")));

        assertThat(api.page(professional, page)).doesNotContain("Nadie dirige");
        assertThat(api.get(successor, todo).path("assignee").asString()).isEqualTo(successor.toString());
    }

    @Test
    void aDirectorWhoseRoleWasRemovedByMistakeCanBeNamedAgain() {
        mailbox.create(stage.director());
        roles(stage.director());
        roles(stage.director(), "DIRECTOR");
        String route = "POST " + initiative + "/direction";
        String director = username(stage.director());

        api.call(
                409,
                admin,
                route,
                Map.of(
                        "data",
                        Map.of(
                                "kind",
                                "STAND_IN",
                                "person",
                                director,
                                "until",
                                calendar.today().plusDays(9),
                                "grounds",
                                "Se quitó por error")));
        api.call(
                200,
                admin,
                route,
                Map.of("data", Map.of("kind", "SUCCESSOR", "person", director, "grounds", "Se quitó por error")));

        assertThat(team()).contains(director + " DIRECTOR");
        assertThat(fixture.openSteps(stage)).isNotEmpty();
        assertThat(mailbox.of(stage.director())).anyMatch(it -> it.kind().equals("DIRECTION"));
    }

    @Test
    void aDirectorWhoLeavesWhileAwayDoesNotComeBack() {
        UUID standIn = fixture.person("stand-in", "DIRECTOR");
        api.call(
                200,
                admin,
                "POST " + initiative + "/direction",
                Map.of(
                        "data",
                        Map.of(
                                "kind",
                                "STAND_IN",
                                "person",
                                username(standIn),
                                "until",
                                calendar.today().plusDays(9),
                                "grounds",
                                "Viaje de estudios")));

        assertThat(api.page(admin, "/initiatives/" + stage.initiative() + "/direction"))
                .contains("stand-in");

        roles(stage.director());
        roles(standIn);

        assertThat(team()).isNotEmpty().noneMatch(it -> it.contains(" DIRECTOR"));
        assertThat(fixture.initiative(stage).standIn()).isNull();
    }

    @Test
    void aMismatchFromAnEarlierReleaseIsListedUntilItIsRemoved() {
        UUID secretary = joined("SECRETARY");
        jdbc.sql("DELETE FROM person_role WHERE person = ?").param(secretary).update();
        String line = "Revise el equipo de «" + fixture.initiative(stage).name();
        assertThat(api.page(admin, "/inbox")).contains(line);

        api.call(204, admin, "DELETE " + initiative + "/team/" + username(secretary), null);

        assertThat(api.page(admin, "/inbox")).doesNotContain(line);
    }

    private UUID joined(String role) {
        UUID person = fixture.person("zz-member", role);
        api.call(201, admin, "POST " + initiative + "/team", member(person, role));
        return person;
    }

    private Map<String, String> member(UUID person, String role) {
        return Map.of("person", username(person), "role", role);
    }

    private void roles(UUID person, String... roles) {
        api.call(
                200,
                fixture.person("other-admin", "ADMINISTRATOR"),
                "PATCH /api/people/" + person,
                Map.of("roles", roles));
    }

    private List<String> team() {
        return api.get(admin, initiative + "/team")
                .path("items")
                .valueStream()
                .map(it -> it.path("person").asString() + " " + it.path("role").asString())
                .toList();
    }

    private String todoFor(UUID person) {
        Map<String, Object> todo = Map.of(
                "title", "Cotizar", "assignee", person, "due", calendar.today().plusDays(3));
        return "/api/todos/"
                + api.call(201, stage.director(), "POST " + initiative + "/todos", Map.of("data", todo))
                        .path("id")
                        .asString();
    }

    private String indicatorOf(UUID person) {
        Map<String, Object> indicator = new HashMap<>(Map.of(
                "subject",
                "CLUSTER",
                "name",
                "Ventas",
                "area",
                "EXPORTS",
                "level",
                "FINAL",
                "unit",
                "COP",
                "direction",
                "UP"));
        indicator.putAll(Map.of(
                "source",
                "Encuesta anual",
                "responsible",
                username(person),
                "frequency",
                "YEARLY",
                "known",
                "NO",
                "targets",
                List.of(Map.of("value", 10, "by", calendar.today().plusYears(1)))));
        return "/api/indicators/"
                + api.call(201, stage.director(), "POST " + initiative + "/indicators", Map.of("data", indicator))
                        .path("id")
                        .asString();
    }

    private String username(UUID person) {
        return people.find(person).orElseThrow().username();
    }
}
