package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Reads a mail, follows its link and chooses notification preferences in a browser. */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class NotificationsInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void mailLinkOpensItsTargetAfterSignIn() {
        String round = jdbc.queryForObject(
                "SELECT substring(plain FROM '/rounds/[0-9a-f-]+') FROM notification_mail WHERE kind = 'ROUND_OPENED' LIMIT 1",
                String.class);
        try (Visitor member = new Visitor(port, Screen.PHONE)) {
            member.open(round + "?lang=es");
            assertThat(member.path()).startsWith("/sign-in?to=");
            member.page.fill("input[name=username]", "council2");
            member.page.fill("input[name=password]", "hito-demo");
            member.press("form:has(input[name=password]) button[type=submit]");

            assertThat(member.path()).startsWith(round);
            assertThat(member.page.locator("h1").innerText()).isNotBlank();
        }
    }

    @Test
    void demoListsItsMailsAndTheirLinksWork() {
        Map<String, Object> told = jdbc.queryForMap("SELECT p.username, p.display_name FROM notification_mail m "
                + "JOIN person p ON p.id = m.person WHERE m.kind = 'ROUND_OPENED' ORDER BY p.username LIMIT 1");
        try (Visitor member = Visitor.withSession(port, Screen.DESK, as.session((String) told.get("username")))) {
            member.open("/mails?to=all");
            int all = member.page.locator(".lines > li").count();
            assertThat(all).as("a handful").isBetween(3, 40);
            member.open("/mails");
            assertThat(member.page.locator(".lines > li").count()).isBetween(1, all - 1);
            member.press(".lines .line-title");
            assertThat(member.text()).contains((String) told.get("display_name"));
            member.press(".mail-text a");
            assertThat(member.path()).startsWith("/rounds/");
            member.page.goBack();
            member.press("a[href$='/html']");
            assertThat(member.page.locator("h1").innerText()).isNotBlank();
            member.assertNoPageProblems();
        }
    }

    @Test
    void demoOutboxHasNoNotificationOlderThan120Days() {
        assertThat(jdbc.queryForList(
                        "SELECT extract(day FROM past_change() - at)::int FROM notification_outbox", Integer.class))
                .as("ages in days")
                .isNotEmpty()
                .allMatch(age -> age < 120);
    }

    @Test
    void userChangesNotificationPreferencesOnAPhone() {
        try (Visitor member = Visitor.withSession(port, Screen.PHONE, as.session("advisor3"))) {
            member.open("/me").press("main a[href='/me/notifications']");
            member.page.selectOption("select[name=ROUND_CLOSED]", "DAILY");
            member.page.selectOption("select[name=language]", "en");
            member.press("main button[type=submit]");

            assertThat(member.page.inputValue("select[name=ROUND_CLOSED]")).isEqualTo("DAILY");
            assertThat(member.page.inputValue("select[name=TASK]")).isEqualTo("AT_ONCE");
            assertThat(member.text()).contains("advisor3@demo.example");
        }
    }
}
