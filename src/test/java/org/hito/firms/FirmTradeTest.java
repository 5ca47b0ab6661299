package org.hito.firms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.firms.need.FormNeedsSynchroniser;
import org.hito.identity.account.PeopleRegister;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests referrals of firms' needs, the business directory and sales outside events, as used by the team, by firms and
 * by outsiders.
 */
@HitoTest
class FirmTradeTest {

    private static final String DAY = "2026-01-10";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    FormNeedsSynchroniser formNeedsSynchroniser;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    RecordCheck check;

    @Autowired
    PeopleRegister people;

    @Autowired
    CurrentUser currentUser;

    private record Firm(UUID id, String name, UUID account) {}

    private CreationFixture.Stage stage;
    private UUID director;
    private String path;
    private Firm seller;
    private Firm buyer;

    @BeforeEach
    void twoParticipants() {
        stage = fixture.registered();
        director = stage.director();
        path = "/initiatives/" + stage.initiative();
        seller = firm(stage, "Telares");
        buyer = firm(stage, "Almacenes");
    }

    @Test
    void aReferralAnswersANeedAndOnlyTheTeamAndTheFirmSeeIt() {
        needsOfPhase(List.of(new FormNeedsSynchroniser.NeedRow("Capital de trabajo", seller.name(), null)));
        String need = "/needs/" + values(director, path + "/needs", "id").get(0);
        Map<String, Object> referral = Map.of("institution", "Bancóldex", "referredOn", DAY);
        String edit = "/referrals/" + id(send(201, director, need + "/referrals", referral)) + "/edit";
        assertThat(values(director, path + "/needs?standing=ANSWERED", "standing"))
                .containsExactly("ANSWERED");

        send(422, director, edit, referral, "outcome", "OBTAINED", "decidedOn", "2026-01-09");
        send(200, director, edit, referral, "outcome", "OBTAINED", "amount", 85_000_000);
        assertThat(page(director, path + "/referrals")).contains("Bancóldex", seller.name());
        assertThat(page(director, need)).contains("Bancóldex", "85.000.000");
        assertThat(page(seller.account(), "/firm")).contains("Bancóldex", "85.000.000");
        assertThat(page(buyer.account(), "/firm")).doesNotContain("Bancóldex");
        assertThat(values(director, table("referrals"), "organisationName")).containsExactly(seller.name());
        assertThat(read(200, director, "/search?q=bancoldex")).contains(need);
        UUID chair = fixture.chair(stage);
        read(404, chair, need + "/referrals");
        send(404, chair, edit, referral, "outcome", "DENIED");
        assertThat(read(200, chair, path + "/history") + read(200, chair, table("referrals")))
                .doesNotContain("Bancóldex");

        send(200, director, edit, referral, "outcome", "ANNULLED");
        needsOfPhase(List.of());
        assertThat(values(director, path + "/needs?standing=OPEN", "standing")).containsExactly("OPEN");
        assertThat(read(200, director, need + "/referrals")).doesNotContain("85000000");
        assertThat(page(seller.account(), "/firm")).doesNotContain("Bancóldex");
        assertMatchesAuditLog();
    }

    @Test
    void aFirmIsListedOnlyWhileItAgrees() {
        String own = "/firm" + path + "/listing";
        String directory = "/firm" + path + "/directory";
        Map<String, Object> listing = Map.of("offers", "Algodón <orgánico>");
        send(422, seller.account(), own, listing, "agreed", false);
        send(422, director, path + "/directory", listing, "firm", seller.id());
        Answer.of(mvc, 204, post(own + "/draft").param("offers", "Lino crudo").with(as.visitor(seller.account())));
        assertThat(page(seller.account(), own)).contains("Lino crudo");
        assertNotListed();

        String id = id(send(200, seller.account(), own, listing, "agreed", true));
        assertThat(values(buyer.account(), directory + "?q=ALGODON telares", "firm"))
                .containsExactly(seller.name());
        assertThat(values(buyer.account(), directory + "?q=acero", "firm")).isEmpty();
        assertThat(page(buyer.account(), directory))
                .contains("Algodón &lt;orgánico&gt;")
                .doesNotContain("/actors/");
        assertThat(values(director, table("listings"), "id")).containsExactly(id);
        assertThat(read(200, director, "/search?q=algodon")).contains(id);
        CreationFixture.Stage other = fixture.registered();
        read(404, firm(other, "Ajena").account(), directory);
        read(404, other.director(), path + "/directory");
        send(404, buyer.account(), "/listings/" + id + "/withdraw", Map.of());
        send(409, buyer.account(), own + "/withdraw", Map.of());

        send(200, seller.account(), own + "/withdraw", Map.of());
        assertNotListed();
        read(400, buyer.account(), directory + "?at=" + calendar.today().minusDays(1));
        assertMatchesAuditLog();
    }

    @Test
    void theTeamListsAFirmUntilItLeaves() {
        Map<String, Object> listing = Map.of("offers", "Algodón", "agreement", "VERBALLY", "agreedOn", DAY);
        String id = id(send(201, director, path + "/directory", listing, "firm", seller.id()));
        send(422, director, path + "/directory", listing, "firm", seller.id());
        send(200, director, "/listings/" + id + "/edit", listing, "seeks", "Tintorería");
        String second = id(send(201, director, path + "/directory", listing, "firm", buyer.id()));
        String next = JsonPath.read(read(200, director, path + "/directory?limit=1"), "$.next");
        assertThat(values(director, path + "/directory?after=" + next, "seeks")).containsExactly("Tintorería");
        assertThat(page(director, path + "/directory")).contains("De forma verbal");
        send(200, director, "/listings/" + second + "/withdraw", Map.of());

        UUID enrolment =
                jdbc.queryForObject("SELECT id FROM enrolment WHERE organisation = ?", UUID.class, seller.id());
        Answer.of(
                mvc,
                200,
                post("/api/enrolments/" + enrolment + "/drop").with(as.person(director)),
                "{\"grounds\":\"Se mudó de región\"}");

        assertNotListed();
        read(404, seller.account(), "/firm" + path + "/directory");
    }

    @Test
    void mergedFirmsShowOneListingAndItsWithdrawalRevealsNoOther() {
        Map<String, Object> listing = Map.of("offers", "Algodón", "agreement", "IN_WRITING", "agreedOn", DAY);
        UUID duplicate = firm(stage, "Telares").id();
        send(201, director, path + "/directory", listing, "firm", seller.id());
        send(201, director, path + "/directory", listing, "firm", duplicate);

        Answer.of(
                mvc,
                200,
                post("/api/actors/" + seller.id() + "/merge").with(as.person(director)),
                "{\"other\":\"%s\",\"grounds\":\"Es la misma empresa\"}".formatted(duplicate));

        assertThat(values(director, path + "/directory", "firm")).containsExactly(seller.name());
        send(200, seller.account(), "/firm" + path + "/listing/withdraw", Map.of());
        assertNotListed();
        assertMatchesAuditLog();
    }

    @Test
    void eachDealCountsOnceWithOrWithoutAnEvent() {
        String today = calendar.today().toString();
        String event = "/encounters/"
                + id(send(
                        201,
                        director,
                        path + "/encounters",
                        Map.of(
                                "kind",
                                "FAIR",
                                "name",
                                "Feria",
                                "purpose",
                                "Vender",
                                "agenda",
                                "Toda la tarde",
                                "place",
                                "Bello",
                                "firstDay",
                                today,
                                "guests",
                                "ALL")));
        Map<String, Object> deal = Map.of(
                "seller",
                seller.id(),
                "buyer",
                buyer.name(),
                "what",
                "Telas",
                "amount",
                1000,
                "currency",
                "COP",
                "day",
                today);
        String atEvent = id(send(201, director, event + "/deals", deal));
        send(422, director, path + "/deals", deal, "channel", "PLATFORM", "buyer", seller.name());
        String direct = id(send(201, director, path + "/deals", deal, "channel", "PLATFORM"));
        String record = "/api/records/deal/" + direct;
        String correction =
                "{\"data\":{\"channel\":\"DIRECTORY\",\"amount\":2500},\"grounds\":\"Faltaba una factura\"}";
        Answer.of(mvc, 200, post(record + "/correct").with(as.person(director)), correction);

        assertThat(values(director, path + "/deals", "channel")).containsExactlyInAnyOrder("EVENT", "DIRECTORY");
        assertThat(values(director, table("deals"), "id")).containsExactlyInAnyOrder(atEvent, direct);
        assertThat(values(director, path + "/encounters/results", "deals")).containsExactly(1);
        assertThat(page(director, path + "/deals")).contains("3.500");
        assertThat(page(seller.account(), "/firm")).contains("3.500");
        read(403, fixture.chair(stage), path + "/deals");
        assertMatchesAuditLog();

        String removal = "{\"grounds\":\"Se registró dos veces\"}";
        Answer.of(mvc, 404, post(record + "/annul").with(as.person(fixture.chair(stage))), removal);
        Answer.of(mvc, 200, post(record + "/annul").with(as.person(director)), removal);
        assertThat(values(director, path + "/deals", "id")).containsExactly(atEvent);
        assertMatchesAuditLog();
    }

    private void assertNotListed() {
        assertThat(values(buyer.account(), "/firm" + path + "/directory", "firm"))
                .isEmpty();
        assertThat(values(director, table("listings"), "id")).isEmpty();
        assertThat(read(200, director, "/search?q=algodon")).doesNotContain(path + "/directory");
    }

    private void assertMatchesAuditLog() {
        assertThat(check.in(
                        Set.of(AuditStream.initiative(stage.initiative())),
                        Set.of("need", "referral", "listing", "deal")))
                .isEmpty();
    }

    private Firm firm(CreationFixture.Stage in, String prefix) {
        String name = prefix + " " + UUID.randomUUID();
        transaction.executeWithoutResult(status -> register.register(in.initiative(), List.of(KnownFirm.named(name))));
        Firm firm = new Firm(register.resolve(in.initiative(), name).orElseThrow(), name, fixture.person("firm", null));
        return currentUser.as(ActingUser.person(fixture.person("admin", "ADMINISTRATOR")), () -> {
            people.change(firm.account(), new PeopleRegister.Change(null, null, null, null, name));
            return firm;
        });
    }

    private void needsOfPhase(List<FormNeedsSynchroniser.NeedRow> named) {
        transaction.executeWithoutResult(
                status -> formNeedsSynchroniser.syncWithForm(stage.initiative(), "bottlenecks", named));
    }

    private String table(String name) {
        return "/tables/" + name + ".json?initiative=" + stage.initiative();
    }

    private String send(int status, UUID user, String to, Map<String, Object> common, Object... keysAndValues) {
        Map<Object, Object> data = new HashMap<>(common);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            data.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return Answer.of(
                mvc,
                status,
                post("/api" + to).with(as.person(user)),
                JsonMapper.shared().writeValueAsString(Map.of("data", data)));
    }

    private String read(int status, UUID user, String from) {
        return Answer.of(mvc, status, get("/api" + from).with(as.person(user)));
    }

    private List<Object> values(UUID user, String from, String field) {
        return JsonPath.read(read(200, user, from), "$.items[*]." + field);
    }

    private String page(UUID user, String from) {
        return Answer.of(mvc, 200, get(from).with(as.visitor(user)));
    }

    private static String id(String json) {
        return JsonPath.read(json, "$.id");
    }
}
