package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests a whole council session in a phone browser: convening, editing the agenda, opening, voting by device and by
 * show of hands, counting, closing, and signing the minutes twice.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class SessionInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void sessionRunsFromConveningToSignedMinutesOnAPhone() {
        try (Visitor secretary = Visitor.withSession(port, Screen.PHONE, as.session("secretary"))) {
            String session = convened(secretary);
            secretary.assertNoPageProblems();
            secretary.open(session + "/agenda").assertNoPageProblems();
            secretary.page.fill("#presenter-1", "Marta Ruiz");
            secretary.press("button.btn-primary");
            assertThat(secretary.text()).contains("Presented by Marta Ruiz");
            secretary
                    .page
                    .locator("select[id^=seat-]:has(option[value=''])")
                    .all()
                    .forEach(it -> it.selectOption("IN_PERSON"));
            secretary.press("form[action$='/attendance'] button");
            secretary.press("#ask button[value=yes]");
            secretary.press("form[action$='/items/1/open'] button");

            try (Visitor member = Visitor.withSession(port, Screen.PHONE, as.session("council1"))) {
                member.open(session).assertNoPageProblems();
                member.press("a.go-vote");
                member.page.locator("input[name=vote][value=APPROVE]").check();
                member.press("form:has(input[name=vote]) button.btn-primary");
                assertThat(member.path()).startsWith("/rounds/");
            }

            secretary.open(session);
            secretary.press("a[href$='/items/1/hands']");
            secretary.assertNoPageProblems();
            secretary.page.locator("select[name=everybody]").selectOption("APPROVE");
            secretary.page.locator("select[name='hands[1].vote']").selectOption("RETURN");
            secretary.page.fill("[name='hands[1].grounds']", "Faltan los compradores");
            secretary.page.locator("select[name='hands[2].vote']").selectOption("APPROVE_WITH_CONDITIONS");
            secretary.page.fill("[name='hands[2].grounds']", "Falta el convenio");
            secretary.page.click("button[value='add:hands[2].conditions']");
            secretary.page.fill("[name='hands[2].conditions[1].text']", "Firmar el convenio");
            secretary.assertNoPageProblems();
            secretary
                    .page
                    .locator("[name='hands[2].conditions[1].text']")
                    .locator("xpath=ancestor::*[@data-key][1]")
                    .locator(".hf-remove")
                    .click();
            secretary.page.waitForCondition(() -> secretary
                            .page
                            .locator("[name='hands[2].conditions[1].text']")
                            .count()
                    == 0);
            secretary.page.locator("select[name='hands[2].vote']").selectOption("APPROVE");
            secretary.page.waitForCondition(
                    () -> secretary.page.locator("[name='hands[2].grounds']").count() == 0);
            secretary.press("button[name=_action][value=complete]");
            secretary.assertNoPageProblems();
            assertThat(jdbc.queryForObject(
                            "SELECT count(*) FROM council_session_hand WHERE session = ?::uuid",
                            Integer.class,
                            session.substring("/sessions/".length())))
                    .isEqualTo(6);
            secretary.open(session).tap("form[action$='/items/1/count'] button");
            secretary.tap("form[action$='/items/2/open'] button");
            secretary.assertNoPageProblems();
            secretary.tap("form[action$='/items/2/count'] button");
            secretary.tap("form[action$='/close'] button");
            assertThat(secretary.page.innerText("#ask-subject")).startsWith("Session of");
            secretary.tap("#ask button[value=yes]");
            assertThat(secretary.text()).contains("Approved");

            secretary.tap("a[href^='/minutes/']");
            secretary.assertNoPageProblems();
            signed(secretary.path());
            secretary.open("/inbox").tap("a[href^='/minutes/']");
            sign(secretary);
            assertThat(secretary.text()).contains("The minutes are signed and final");
        }
    }

    /** The chair finds the minutes in the task list, approves them, and signs using only the keyboard. */
    private void signed(String minutes) {
        try (Visitor chair = Visitor.withSession(port, Screen.PHONE, as.session("chair"))) {
            chair.open("/inbox").tap("a[href='" + minutes + "']");
            chair.tap("form[action$='/approve'] button");
            chair.tap("#ask button[value=yes]");
            chair.assertNoPageProblems();
            sign(chair);
            assertThat(chair.text()).contains("Still to sign: Gloria Zapata Henao");
        }
    }

    private static void sign(Visitor visitor) {
        visitor.page.locator("#sign-statement").focus();
        visitor.page.keyboard().press("Tab");
        visitor.page.keyboard().type("hito-demo");
        visitor.key("Enter");
        visitor.assertNoPageProblems();
    }

    /** Convenes a session without the matters on which other tests vote in writing. */
    private String convened(Visitor secretary) {
        String body = jdbc.queryForObject(
                "SELECT id::text FROM council_body WHERE kind = 'PROMOTER_COUNCIL' AND demo", String.class);
        secretary.open("/bodies/" + body + "/sessions/new");
        secretary.assertNoPageProblems();
        secretary.page.locator("input[name=mode]").first().check();
        secretary.page.fill("input[name=place]", "Sala 3");
        for (Locator item : secretary.page.locator("input[name=items]").all()) {
            item.uncheck();
        }
        secretary.page.fill("input[name='others[0].title']", "Sede de la feria");
        secretary.page.fill("textarea[name='others[0].text']", "Se pide decidir la sede.");
        secretary.page.locator("input[type=checkbox][name=anyOther]").check();
        secretary.press("button[name=_action][value=complete]");
        return secretary.path();
    }
}
