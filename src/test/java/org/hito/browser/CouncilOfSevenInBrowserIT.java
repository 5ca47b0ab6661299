package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.creation.phase.CreationFixture;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests a session in which a council of seven votes on three milestones, in phone browsers, by touch and keyboard. One
 * member is recused, one represented and one late. One item is approved with two conditions, one is returned and one
 * lacks a quorum. The minutes record this and are signed twice.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class CouncilOfSevenInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    AutowireCapableBeanFactory beans;

    private final Map<String, Visitor> visitors = new HashMap<>();
    private String session = "";

    @AfterEach
    void leave() {
        visitors.values().forEach(Visitor::close);
        clock.release();
    }

    @Test
    void councilHoldsASessionOnThreeMilestonesFromPhones() throws IOException {
        List<String> items = submitted();
        convene(items);
        clock.moveTo(one("SELECT planned FROM council_session WHERE id = ?::uuid", java.sql.Timestamp.class, id())
                .toInstant()
                .plus(Duration.ofMinutes(4)));
        there(Map.of("council5", "ABSENT", "council6", "ABSENT", "council3", "SUBSTITUTE", "council4", "REMOTE"));

        phone("secretary").open(session).tap("form[action$='/agenda/approve'] button");
        open(1);
        recuse("council2");
        byKeys("chair");
        conditional("council1", "Firmar el convenio");
        clock.advance(Duration.ofMinutes(38));
        there(Map.of("council5", "IN_PERSON"));
        conditional("substitute", "Sumar dos universidades");
        adopt("council5", "Firmar el convenio");
        count(1);

        open(2);
        for (String member : List.of("chair", "council1", "council2", "council5")) {
            vote(member, "RETURN");
            phone(member).page.fill("form.ballot textarea[name=grounds]", "Falta el mapa del cluster.");
            cast(member);
        }
        count(2);

        there(Map.of("council1", "ABSENT", "council3", "ABSENT", "council4", "ABSENT", "council5", "ABSENT"));
        open(3);
        Visitor secretary = phone("secretary").open(session);
        sure(secretary, "form[action$='/close'] button");
        secretary.assertNoPageProblems();

        secretary.tap("a[href^='/minutes/']");
        String minutes = secretary.path();
        Visitor chair = phone("chair").open(minutes);
        sure(chair, "form[action$='/approve'] button");
        sign(chair);
        sign(secretary.open(minutes));
        assertThat(secretary.text()).contains("The minutes are signed and final");
        says(items, secretary.file(minutes + "/pdf?lang=es"));
    }

    private void says(List<String> items, byte[] pdf) throws IOException {
        String words = MinutesPdfText.text(pdf);
        assertThat(words)
                .contains("Medio de convocatoria Mediante aviso en Hito a cada miembro")
                .contains("Sesión ordinaria", "de un total de siete", "Los asistentes aprobaron")
                .contains(name("substitute") + " (suplente de " + name("council3") + ")")
                .containsPattern("Presencial, (desde las|de) \\d\\d:\\d\\d")
                .contains("Ausentes " + name("council6"))
                .containsPattern(name("council2") + " \\([^)]*\\) declaró un impedimento")
                .contains("Firmar el convenio", "Sumar dos universidades")
                .contains("El acta está firmada y no admite cambios.");
        List<String> outcomes = List.of(
                "Aprobado con un voto a favor y tres condicionados",
                "Devuelto para ajustes con cuatro votos",
                "No hubo quórum");
        for (int i = 0; i < items.size(); i++) {
            String title = one("SELECT title FROM council_item WHERE id = ?::uuid", String.class, items.get(i));
            assertThat(MinutesPdfText.removeWhitespace(words))
                    .containsSubsequence(
                            MinutesPdfText.removeWhitespace("Punto %d. %s".formatted(i + 1, title)),
                            MinutesPdfText.removeWhitespace(outcomes.get(i)));
        }
    }

    /** Has directors submit three milestones, and returns their items. */
    private List<String> submitted() {
        CreationFixture fixture = beans.createBean(CreationFixture.class).withCouncil(UUID.fromString(body()));
        List<String> items = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            CreationFixture.Stage stage = fixture.registered();
            fixture.completeAllSteps(stage);
            items.add(one(
                    "SELECT id::text FROM council_item WHERE initiative = ?::uuid",
                    String.class,
                    stage.initiative().toString()));
        }
        return items;
    }

    private void convene(List<String> items) {
        Visitor secretary = phone("secretary");
        secretary.open("/bodies/" + body() + "/sessions/new");
        secretary.page.locator("input[name=mode]").first().check();
        secretary.page.fill("input[name=place]", "Sala 3");
        for (var item : secretary.page.locator("input[name=items]").all()) {
            item.setChecked(items.contains(item.getAttribute("value")));
        }
        secretary.assertNoPageProblems();
        secretary.tap("button[name=_action][value=complete]");
        session = secretary.path();
        assertThat(session).startsWith("/sessions/");
    }

    private void there(Map<String, String> modes) {
        Visitor secretary = phone("secretary").open(session);
        secretary
                .page
                .locator("select[id^=seat-]:has(option[value=''])")
                .all()
                .forEach(it -> it.selectOption("IN_PERSON"));
        modes.forEach((member, mode) -> secretary
                .page
                .locator("#seat-"
                        + one(
                                "SELECT s.id::text FROM council_seat s JOIN council_tenure t ON t.seat = s.id JOIN person p ON p.id = t.holder WHERE t.until IS NULL AND p.username = ? AND s.body = '"
                                        + body() + "'",
                                String.class,
                                member))
                .selectOption(mode));
        secretary.tap("form[action$='/attendance'] button");
    }

    private void open(int point) {
        phone("secretary").open(session).tap("form[action$='/items/" + point + "/open'] button");
    }

    /** The vote waits for everyone present, so the chair closes it. */
    private void count(int point) {
        sure(phone("chair").open(session), "form[action$='/items/" + point + "/count'] button");
    }

    private void recuse(String member) {
        Visitor visitor = phone(member).open(session).tap("a.go-vote");
        visitor.tap("details.act:has(form[action$='/recusals']) summary");
        visitor.page.fill("#recuse-grounds", "Mi entidad es proveedora de la iniciativa.");
        sure(visitor, "form[action$='/recusals'] button");
    }

    private void byKeys(String member) {
        Visitor visitor = phone(member).open(session).tap("a.go-vote");
        visitor.page.locator("input[name=vote][value=APPROVE]").focus();
        visitor.key("Space");
        visitor.page.locator("form.ballot button.btn-primary").focus();
        visitor.key("Enter");
    }

    private void adopt(String member, String text) {
        vote(member, "APPROVE_WITH_CONDITIONS");
        phone(member).page.getByLabel(text).check();
        cast(member);
    }

    private void conditional(String member, String text) {
        vote(member, "APPROVE_WITH_CONDITIONS");
        Visitor visitor = phone(member);
        visitor.page.waitForSelector("input[name=adopt], textarea[name='conditions[0].text']");
        if (visitor.page.locator("input[name=adopt]").count() > 0) {
            visitor.page.click("form.ballot button[name=_action][value^=add]");
            visitor.page.waitForSelector("textarea[name='conditions[0].text']");
        }
        visitor.page.fill("form.ballot textarea[name=grounds]", "Con esta condición.");
        visitor.page.fill("textarea[name='conditions[0].text']", text);
        visitor.page.fill(
                "input[name='conditions[0].due']",
                LocalDate.ofInstant(clock.instant(), TestClock.ZONE)
                        .plusDays(60)
                        .toString());
        cast(member);
    }

    private void vote(String member, String vote) {
        Visitor visitor = phone(member).open(session).tap("a.go-vote");
        visitor.tap("label:has(input[name=vote][value=" + vote + "])");
    }

    private void cast(String member) {
        phone(member).tap("form.ballot button.btn-primary").assertNoPageProblems();
    }

    private static void sign(Visitor visitor) {
        visitor.page.locator("#sign-statement").focus();
        visitor.page.keyboard().press("Tab");
        visitor.page.keyboard().type("hito-demo");
        visitor.key("Enter");
    }

    private static void sure(Visitor visitor, String button) {
        visitor.tap(button).tap("#ask button[value=yes]");
    }

    private Visitor phone(String username) {
        return visitors.computeIfAbsent(username, it -> Visitor.withSession(port, Screen.PHONE, as.session(it)));
    }

    private String id() {
        return session.substring("/sessions/".length());
    }

    private String body() {
        return jdbc.queryForObject(
                "SELECT id::text FROM council_body WHERE kind = 'PROMOTER_COUNCIL' AND demo", String.class);
    }

    private String name(String username) {
        return one("SELECT display_name FROM person WHERE username = ?", String.class, username);
    }

    private <T> T one(String sql, Class<T> type, String of) {
        return jdbc.queryForObject(sql, type, of);
    }
}
