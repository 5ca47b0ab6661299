package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.ManagementService;
import org.hito.browser.Visitor.Screen;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs a trade mission with twenty firms, from the invitation to the deals a year later, through the pages of everyone
 * involved.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class TradeMissionInBrowserIT {

    private static final int FIRMS = 20;

    /** The number of firms with a contact who consented to mail. */
    private static final int WRITTEN_TO = 15;

    private static final int DAYS_AHEAD = 30;
    private static final String COMPLETE = "button[name=_action][value=complete]";
    private static final ChainLink[] LINKS = {ChainLink.FINAL_GOODS, ChainLink.RAW_MATERIAL, ChainLink.DISTRIBUTION};

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ParticipantRegister register;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    ManagementService management;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    As as;

    private String initiative = "";
    private String mission = "";

    @Test
    void tradeMissionRunsFromInvitationToSalesReportedAYearLater() {
        // freeze the clock, so that a mail and its question have the same timestamp
        clock.moveTo(clock.instant());
        initiative = withFirms();
        mission = convened();
        invited();
        moved();
        planned();

        clock.advance(Duration.ofDays(DAYS_AHEAD));
        atTheDoor();
        concluded();

        assertThat(afterMonths(3)).as("whoever was there and agreed to mail").isEqualTo(2);
        assertThat(afterMonths(12)).isEqualTo(2);

        try (Visitor director = director(Screen.DESK)) {
            director.open("/initiatives/" + initiative + "/encounters?by=ENCOUNTER");
            assertThat(director.text()).contains("Vendido en COP", "5.000.000 COP", "Vendido en USD", "700 USD");
            director.assertNoPageProblems();
        }
    }

    /** Creates an initiative with twenty firms, most of which have a contact who consented to mail. */
    private String withFirms() {
        PlainVisitor director = plain().open("/initiatives/new");
        Answers.submit(director, director.form().fill("name", "Confección para el Caribe"));
        String id = one("SELECT id::text FROM initiative WHERE name = ?", "Confección para el Caribe");
        transaction.executeWithoutResult(status -> register.register(
                UUID.fromString(id),
                IntStream.range(0, FIRMS)
                        .mapToObj(it -> new OrganisationFacts(
                                name(it), ActorKind.FIRM, LINKS[it % LINKS.length], null, null, null, null, null, null))
                        .toList()));
        for (int i = 0; i < WRITTEN_TO; i++) {
            String firm = firm(i);
            PlainVisitor recording = plain().open("/actors/" + firm + "/contacts/new");
            recording.send(
                    recording
                            .form()
                            .fill("name", "Ana Luz")
                            .fill("mail", "gerencia" + i + "@ejemplo.org")
                            .choose("purpose", "PARTICIPATION")
                            .choose("obtained", "IN_WRITING")
                            .fill("consentedOn", today().toString())
                            .tick("consented", "true"),
                    "complete");
            assertThat(recording.errors()).isEmpty();
        }
        return id;
    }

    private String convened() {
        try (Visitor director = director(Screen.DESK)) {
            director.open("/initiatives/" + initiative + "/encounters").press("main a.btn-primary");
            director.page.selectOption("select[name=kind]", "TRADE_MISSION");
            director.page.fill("input[name=name]", "Misión a Barranquilla");
            director.page.fill("textarea[name=purpose]", "Vender en el Caribe.");
            director.page.fill(
                    "input[name=firstDay]", today().plusDays(DAYS_AHEAD).toString());
            director.page.fill("input[name=place]", "Puerta de Oro");
            director.page.fill("textarea[name=agenda]", "8:00 Registro");
            director.page.check("input[name=guests][value=ALL]");
            director.assertNoPageProblems();
            director.press(COMPLETE);
            assertThat(director.text()).contains("Misión a Barranquilla", "El evento quedó convocado");
            return director.path().substring("/encounters/".length());
        }
    }

    /** One firm replies on a phone and others with plain form posts. The rest are called. */
    private void invited() {
        List<String> links = links("INVITATION");
        assertThat(links).hasSize(WRITTEN_TO);
        assertThat(tasks("answer-invitation")).hasSize(FIRMS - WRITTEN_TO);
        links.forEach(link -> stranger().open(link));
        assertThat(answers()).as("opening a link answers nothing").isZero();

        try (Visitor firm = new Visitor(port, Screen.PHONE)) {
            firm.open(links.get(0));
            assertThat(firm.text()).contains("Misión a Barranquilla", "Puerta de Oro", "8:00 Registro");
            firm.assertNoPageProblems();
            firm.page.check("input[name=coming][value=YES]");
            firm.page.fill("input[name=who]", "Ana Luz, gerente");
            firm.press(COMPLETE);
            assertThat(firm.text()).contains("Thank you");
        }
        for (int i = 1; i < links.size(); i++) {
            PlainVisitor firm = stranger().open(links.get(i));
            firm.send(firm.form().choose("coming", i % 5 == 0 ? "NO" : "YES"), "complete");
            assertThat(firm.errors()).isEmpty();
        }
        for (String task : tasks("answer-invitation")) {
            PlainVisitor professional = plain().open("/tasks/" + task);
            Answers.submit(professional, professional.form());
        }
        assertThat(answers()).isEqualTo(FIRMS);
        assertThat(one(
                        "SELECT count(*)::text FROM encounter_guest WHERE encounter = ?::uuid AND answer = 'NO'",
                        mission))
                .isEqualTo("2");
    }

    /** Firms that accepted are notified of the new venue, and find their earlier answer at the new link. */
    private void moved() {
        clock.advance(Duration.ofMinutes(1));
        PlainVisitor director = plain().open("/encounters/" + mission + "/changes");
        director.send(
                director.form()
                        .fill("place", "Centro de Eventos del Caribe")
                        .fill("grounds", "No había salón para todos"),
                "complete");
        assertThat(director.errors()).isEmpty();
        List<String> links = links("INVITATION");
        assertThat(links).as("two had declined").hasSize(WRITTEN_TO - 2);
        assertThat(tasks("answer-invitation")).hasSize(FIRMS - WRITTEN_TO);
        assertThat(one("SELECT plain FROM notification_mail WHERE plain LIKE '%' || ? || '%'", links.get(0)))
                .contains(
                        "Centro de Eventos del Caribe. No había salón para todos. Consulte la agenda",
                        "Fecha y lugar: "
                                + DateTimeFormatter.ofPattern("d MMM yyyy", Locale.forLanguageTag("es"))
                                        .format(today(mission)));
        try (Visitor firm = new Visitor(port, Screen.PHONE)) {
            firm.open(links.get(0));
            assertThat(firm.text())
                    .contains(
                            "What changed",
                            "Place: Centro de Eventos del Caribe (was Puerta de Oro)",
                            "No había salón para todos",
                            "Your reply");
            assertThat(firm.page.inputValue("input[name=who]")).isEqualTo("Ana Luz, gerente");
            firm.assertNoPageProblems();
        }
    }

    /** Accepts the proposed plan unchanged. */
    private void planned() {
        try (Visitor director = director(Screen.DESK)) {
            director.open("/encounters/" + mission).press("main a[href^='/tasks/']");
            assertThat(director.page
                            .locator("#form-fields select[name$='.one']")
                            .count())
                    .isBetween(FIRMS / 2, FIRMS * 2);
            Answers.submit(director, COMPLETE);
            director.open("/encounters/" + mission);
            assertThat(director.text()).contains("puede venderle");
            director.assertNoPageProblems();
        }
    }

    /** One phone is offline, even across a reload, while another continues to check firms in. */
    private void atTheDoor() {
        try (Visitor first = director(Screen.PHONE);
                Visitor second = director(Screen.PHONE)) {
            first.open("/encounters/" + mission + "/door");
            first.page.waitForFunction(
                    "async () => (await navigator.serviceWorker.ready) && await caches.match(location.pathname)");
            BrowserContext phone = first.page.context();
            phone.setOffline(true);
            mark(first, 0);
            first.page.fill("#door-name", "Sin Aviso S.A.S.");
            first.page.locator(".door-add button").click();
            assertThat(first.text()).contains("Check-ins to send: 2");
            // the page comes from the phone's cache; its service worker may still reach the network, although the page
            // is offline
            first.page.reload();
            assertThat(first.text()).contains("Sin Aviso S.A.S.");

            second.open("/encounters/" + mission + "/door");
            mark(second, 1);
            second.page.waitForCondition(() -> second.text().contains("Everything is saved"));
            assertThat(second.page.locator("li[data-firm='" + firm(1) + "']").getAttribute("data-came"))
                    .isEqualTo("true");

            phone.setOffline(false);
            first.page.waitForCondition(() -> came() == 3);
            first.page.waitForCondition(
                    () -> first.page.locator("[data-door-count]").innerText().equals("3"));
        }
    }

    private void mark(Visitor phone, int firm) {
        phone.page.locator("li[data-firm='" + firm(firm) + "'] button").tap();
    }

    private int came() {
        return Integer.parseInt(
                one("SELECT count(*)::text FROM encounter_guest WHERE encounter = ?::uuid AND came", mission));
    }

    /** Records the first deal, made at the event. */
    private void concluded() {
        PlainVisitor director = plain().open("/encounters/" + mission + "/deals");
        director.send(
                director.form()
                        .fill("seller", firm(0))
                        .fill("buyer", "Almacenes del Puerto")
                        .fill("what", "Uniformes")
                        .fill("amount", "1.000.000")
                        .fill("currency", "COP"),
                "complete");
        assertThat(director.errors()).isEmpty();
        director.open("/tasks/" + tasks("conclude-encounter").get(0));
        Answers.submit(director, director.form());
    }

    /** Firms are asked again and report their sales since. Returns how many were asked by mail. */
    private int afterMonths(int months) {
        clock.moveTo(
                today(mission).plusMonths(months).plusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC));
        management
                .createJobQuery()
                .timers()
                .processDefinitionKey("encounter")
                .duedateLowerThan(Date.from(clock.instant()))
                .list()
                .forEach(job -> management.executeJob(job.getId()));
        List<String> links = links("SALES");
        for (String link : links) {
            PlainVisitor firm = stranger().open(link);
            boolean first = links.indexOf(link) == 0;
            firm.send(
                    firm.form()
                            .fill("sold", first ? "2.000.000" : "350")
                            .fill("currency", first ? "COP" : "USD")
                            .choose("content", "CONTENT"),
                    "complete");
            assertThat(firm.errors()).isEmpty();
        }
        for (String task : tasks("tell-sales")) {
            PlainVisitor professional = plain().open("/tasks/" + task);
            professional.send(professional.form().choose("reached", "NO"), "complete");
        }
        return links.size();
    }

    private LocalDate today(String encounter) {
        return LocalDate.parse(one("SELECT last_day::text FROM encounter WHERE id = ?::uuid", encounter));
    }

    private LocalDate today() {
        return calendar.today();
    }

    /** Returns the links in this mission's mails, ordered by firm. */
    private List<String> links(String about) {
        return jdbc.queryForList("""
                SELECT substring(m.plain FROM '/firms/[A-Za-z0-9_-]+') FROM notification_mail m JOIN business_question q ON q.contact = m.contact
                JOIN organisation o ON o.id = q.organisation
                WHERE q.encounter = ?::uuid AND q.about = ? AND q.asked_at = m.at AND q.closed_at IS NULL ORDER BY o.name
                """, String.class, mission, about);
    }

    private int answers() {
        return Integer.parseInt(one(
                "SELECT count(*)::text FROM encounter_guest WHERE encounter = ?::uuid AND answer IS NOT NULL",
                mission));
    }

    private List<String> tasks(String form) {
        return jdbc.queryForList(
                "SELECT id FROM inbox_task WHERE initiative = ?::uuid AND form = ? AND state = 'OPEN'",
                String.class,
                initiative,
                form);
    }

    private static String name(int firm) {
        return "Caribe %02d S.A.S.".formatted(firm);
    }

    private String firm(int number) {
        return one("SELECT id::text FROM organisation WHERE name = ?", name(number));
    }

    private Visitor director(Screen screen) {
        return Visitor.withSession(port, screen, as.session("director"));
    }

    private PlainVisitor plain() {
        return new PlainVisitor(port, as.session("director"));
    }

    private PlainVisitor stranger() {
        return new PlainVisitor(port, "nobody");
    }

    private String one(String sql, String of) {
        return String.valueOf(jdbc.queryForObject(sql, String.class, of));
    }
}
