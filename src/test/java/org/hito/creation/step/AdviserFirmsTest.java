package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.council.body.AdviserFirms;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.body.Sector;
import org.hito.council.rule.CouncilRule;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.FieldError;
import org.hito.identity.token.Tokens;
import org.hito.organisation.merge.OrganisationMerger;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Checks that the members of an initiative's advisory council represent firms that take part in that initiative. */
@HitoTest
class AdviserFirmsTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    AdviserFirms firms;

    @Autowired
    Bodies bodies;

    @Autowired
    CouncilCommands councils;

    @Autowired
    AdvisorySeats seats;

    @Autowired
    Tokens tokens;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    OrganisationMerger merger;

    @Autowired
    JdbcClient jdbc;

    @Test
    void onlyAnEnrolledFirmCanGetASeat() {
        Stage stage = fixture.registered();
        tell(stage, "Aisladores del Valle S.A.S.", ActorKind.FIRM);
        tell(stage, "Universidad del Valle", ActorKind.ACADEMIA);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, stage);

        for (String stranger : List.of("Universidad del Valle", "Empresa de otra región")) {
            assertThatThrownBy(() -> seat(admin, body, stranger))
                    .isInstanceOf(StateConflict.class)
                    .hasMessageContaining("problem.adviser-of-no-firm");
            String page = perform(
                    302,
                    post("/bodies/" + body + "/seats")
                            .param("institution", stranger)
                            .param("position", "MEMBER")
                            .param("sector", "PRIVATE")
                            .with(as.visitor(admin))
                            .with(csrf()));
            assertThat(page).isEmpty();
            String answer = send(
                    409,
                    admin,
                    post("/api/bodies/" + body + "/seats"),
                    "{\"institution\":\"%s\",\"position\":\"MEMBER\",\"sector\":\"PRIVATE\"}".formatted(stranger));
            assertThat(JsonPath.<String>read(answer, "$.detail"))
                    .contains("«" + stranger + "»", "Pida a la dirección que la registre");
        }
        assertThat(bodies.seats(body)).isEmpty();
        assertThat(fixture.as(admin, () -> firms.firmsWithoutSeat(bodies.get(body), List.of())))
                .containsExactly("Aisladores del Valle S.A.S.");
        seat(admin, body, "AISLADORES DEL VALLE SAS");
        assertThat(fixture.as(admin, () -> firms.firmsWithoutSeat(bodies.get(body), bodies.seats(body))))
                .isEmpty();
        tell(stage, "Empresa de otra región", ActorKind.FIRM);
        seat(admin, body, "Empresa de otra región");
        assertThat(bodies.seats(body)).hasSize(2);
    }

    @Test
    void theSeatOfAnOrganisationThatIsNoLongerAFirmIsFlaggedAndCannotBeFilled() {
        Stage stage = fixture.registered();
        tell(stage, "Conductores del Valle", ActorKind.FIRM);
        tell(stage, "Mediciones Bello", ActorKind.FIRM);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, stage);
        seat(admin, body, "Conductores del Valle");
        UUID left = seat(admin, body, "Mediciones Bello");
        tell(stage, "Mediciones Bello", ActorKind.SUPPORT_PRIVATE);

        assertThat(strangers(admin, body)).isEqualTo(Set.of(left));
        assertThat(strangers(stage.director(), body)).isEqualTo(Set.of(left));
        assertThat(strangers(fixture.person("nobody", "DIRECTOR"), body))
                .as("who does not see the initiative learns nothing of its register")
                .isEmpty();
        UUID person = fixture.person("adviser", null);
        String username = "adviser-" + person;
        send(
                409,
                admin,
                put("/api/bodies/" + body + "/seats/" + left + "/holder"),
                "{\"person\":\"%s\",\"post\":\"MANAGER\"}".formatted(username));
        assertThat(bodies.seats(body)).isNotEmpty().allMatch(seat -> seat.holder() == null);

        tell(stage, "Mediciones Bello", ActorKind.FIRM);
        assertThat(strangers(admin, body)).isEmpty();
        send(
                200,
                admin,
                put("/api/bodies/" + body + "/seats/" + left + "/holder"),
                "{\"person\":\"%s\",\"post\":\"MANAGER\"}".formatted(username));
    }

    @Test
    void aFirmHasOneSeatHoweverItIsSpelt() {
        Stage stage = fixture.registered();
        tell(stage, "Energías del Nus S.A.", ActorKind.FIRM);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, stage);
        seat(admin, body, "Energías del Nus S.A.");

        assertThatThrownBy(() -> seat(admin, body, "ENERGIAS DEL NUS SA"))
                .isInstanceOf(StateConflict.class)
                .hasMessageContaining("problem.institution-has-seat");
    }

    @Test
    void plannedSeatsAcceptOnlyClusterFirmsAndPlaceholders() {
        Stage stage = fixture.registered();
        tell(stage, "Mediciones Bello", ActorKind.FIRM);
        UUID initiative = stage.initiative();
        List<String> names = new ArrayList<>(List.of("Mediciones Bello"));
        IntStream.rangeClosed(2, 9).forEach(it -> names.add("Empresa por invitar " + it));
        List<String> holders = Collections.nCopies(9, "");

        assertThat(seats.errors(initiative, names, holders)).isEmpty();
        List<String> foreign = new ArrayList<>(names);
        foreign.set(8, "Empresa de otra región");
        assertThat(seats.errors(initiative, foreign, holders))
                .extracting(FieldError::field)
                .containsExactly("advisorySeats[8].firm");
        foreign.set(8, "Firm to invite 9");
        assertThat(seats.errors(initiative, foreign, holders)).isEmpty();
    }

    @Test
    void anAdvisoryCouncilRequiresAnInitiativeAtEveryEntryPoint() {
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        String name = "Asesores de nadie " + UUID.randomUUID();

        assertThatThrownBy(() -> fixture.as(
                        admin, () -> councils.addBody(BodyKind.ADVISORY_COUNCIL, name, CouncilRule.SIMPLE, null)))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("problem.advisers-of-no-initiative");
        String answer = send(
                400, admin, post("/api/bodies"), "{\"kind\":\"ADVISORY_COUNCIL\",\"name\":\"%s\"}".formatted(name));
        assertThat(JsonPath.<String>read(answer, "$.detail"))
                .startsWith("Un Consejo Asesor pertenece a una iniciativa");
        perform(
                302,
                post("/bodies")
                        .param("kind", "ADVISORY_COUNCIL")
                        .param("name", name)
                        .param("initiative", "")
                        .with(as.visitor(admin))
                        .with(csrf()));
        assertThat(bodies.all()).extracting(Body::name).doesNotContain(name);
    }

    @Test
    void aLegacyCouncilWithoutAnInitiativeShowsAWarningAndAcceptsNoSeats() {
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, fixture.registered());
        jdbc.sql("UPDATE council_body SET initiative = NULL WHERE id = ?")
                .param(body)
                .update();

        String page = perform(200, get("/bodies/" + body).with(as.visitor(admin)));
        assertThat(page).contains("no pertenece a ninguna iniciativa").doesNotContain("seat-institution\"");
        String answer = send(
                409,
                admin,
                post("/api/bodies/" + body + "/seats"),
                "{\"institution\":\"Hilos\",\"position\":\"MEMBER\",\"sector\":\"PRIVATE\"}");
        assertThat(JsonPath.<String>read(answer, "$.detail")).contains("no pertenece a ninguna iniciativa");
    }

    @Test
    void aFirmHasOneSeatUnderAllItsNames() {
        Stage stage = fixture.registered();
        String mark = UUID.randomUUID().toString().substring(0, 8);
        String before = "Hilanderías " + mark;
        String today = "Textiles " + mark;
        tell(stage, before, ActorKind.FIRM);
        tell(stage, today, ActorKind.FIRM);
        merge(stage, today, before);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, stage);
        UUID seat = seat(admin, body, before);

        assertThatThrownBy(() -> seat(admin, body, today))
                .isInstanceOf(StateConflict.class)
                .hasMessageContaining("problem.institution-has-seat");
        assertThat(fixture.as(admin, () -> firms.firmsWithoutSeat(bodies.get(body), bodies.seats(body))))
                .doesNotContain(today, before);

        rename(stage, today, "Confecciones " + mark);
        assertThat(strangers(admin, body))
                .as("a seat is for the firm, not for its name")
                .isEmpty();
        assertThatThrownBy(() -> seat(admin, body, "Confecciones " + mark))
                .isInstanceOf(StateConflict.class)
                .hasMessageContaining("problem.institution-has-seat");
        assertThat(bodies.seats(body)).extracting(Seat::id).containsExactly(seat);
    }

    @Test
    void seatsOfMergedFirmsAreFlaggedAndOnlyOneCanHaveAHolder() {
        Stage stage = fixture.registered();
        String mark = UUID.randomUUID().toString().substring(0, 8);
        tell(stage, "Hilanderías " + mark, ActorKind.FIRM);
        tell(stage, "Textiles " + mark, ActorKind.FIRM);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID body = council(admin, stage);
        UUID one = seat(admin, body, "Hilanderías " + mark);
        UUID other = seat(admin, body, "Textiles " + mark);
        hold(200, admin, body, one);
        assertThat(twice(admin, body)).isEmpty();

        merge(stage, "Textiles " + mark, "Hilanderías " + mark);

        assertThat(twice(admin, body)).containsExactlyInAnyOrder(one, other);
        assertThat(perform(200, get("/bodies/" + body).with(as.visitor(admin))))
                .contains("Su empresa tiene otro puesto");
        assertThat(JsonPath.<String>read(hold(409, admin, body, other), "$.detail"))
                .contains("una empresa que ya tiene asesor");
        hold(200, admin, body, one);
    }

    private String hold(int status, UUID admin, UUID body, UUID seat) {
        return send(
                status,
                admin,
                put("/api/bodies/" + body + "/seats/" + seat + "/holder"),
                "{\"person\":\"adviser-%s\",\"post\":\"MANAGER\"}".formatted(fixture.person("adviser", null)));
    }

    private void merge(Stage stage, String survivor, String merged) {
        fixture.as(
                stage.director(),
                () -> merger.execute(organisation(survivor), organisation(merged), Set.of(), null, "Es la misma."));
    }

    /** Renames the organisation in both the community's register and the initiative. */
    private void rename(Stage stage, String before, String after) {
        UUID id = organisation(before);
        send(
                200,
                stage.director(),
                put("/api/actors/" + id),
                "{\"data\":{\"name\":\"%s\",\"kind\":\"FIRM\"}}".formatted(after));
        jdbc.sql("UPDATE actor SET name = ? WHERE organisation = ?")
                .params(after, id)
                .update();
    }

    private UUID organisation(String name) {
        return jdbc.sql("SELECT id FROM organisation WHERE name = ?")
                .param(name)
                .query(UUID.class)
                .single();
    }

    private Set<UUID> twice(UUID reader, UUID body) {
        return fixture.as(
                reader,
                () -> firms.warnings(bodies.get(body), bodies.seats(body)).twice());
    }

    private UUID council(UUID admin, Stage stage) {
        return fixture.as(
                admin,
                () -> councils.addBody(
                        BodyKind.ADVISORY_COUNCIL,
                        "Asesor " + UUID.randomUUID(),
                        CouncilRule.SIMPLE,
                        stage.initiative()));
    }

    private String send(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        return perform(
                status,
                request.header(
                                "Authorization",
                                "Bearer " + tokens.create(person).token())
                        .contentType("application/json")
                        .content(body));
    }

    private String perform(int status, MockHttpServletRequestBuilder request) {
        return Answer.of(mvc, status, request);
    }

    private UUID seat(UUID admin, UUID body, String institution) {
        return fixture.as(admin, () -> councils.addSeat(body, Position.MEMBER, institution, Sector.PRIVATE));
    }

    private void tell(Stage stage, String name, ActorKind kind) {
        community.addParticipant(stage.initiative(), name, kind);
    }

    private Set<UUID> strangers(UUID reader, UUID body) {
        return fixture.as(
                reader,
                () -> firms.warnings(bodies.get(body), bodies.seats(body)).strangers());
    }
}
