package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.util.ArrayList;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests council voting in a browser: members vote or declare a conflict of interest, and the secretary calls a new vote
 * when no voter is left.
 */
@BrowserTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@AtDepth(Depth.CI)
class CouncilInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    @Order(1)
    void memberVotesOnAPhoneAndTheBallotFormShowsTheVote() {
        try (Visitor member = Visitor.withSession(port, Screen.PHONE, as.session("council6"))) {
            member.open("/rounds/" + round());
            member.page.locator("input[name=vote][value=APPROVE]").check();
            member.press("form:has(input[name=vote]) button.btn-primary");

            assertThat(member.path()).startsWith("/rounds/");
            assertThat(member.page.locator("input[name=vote][value=APPROVE]").isChecked())
                    .isTrue();
            assertThat(jdbc.queryForObject(
                            "SELECT count(*) FROM council_ballot WHERE round = ?::uuid AND vote = 'APPROVE'",
                            Integer.class,
                            round()))
                    .isPositive();
        }
    }

    @Test
    @Order(2)
    void recusedMemberSeesNoBallotForm() {
        try (Visitor member = Visitor.withSession(port, Screen.DESK, as.session("council3"))) {
            assertThat(member.status("/rounds/" + round())).isEqualTo(200);
            assertThat(member.page.locator("input[name=vote]").count()).isZero();
        }
    }

    @Test
    @Order(3)
    void typedConditionSurvivesSwitchingTheVoteOption() {
        try (Visitor member = Visitor.withSession(port, Screen.DESK, as.session("council4"))) {
            member.open("/rounds/" + round());
            member.page
                    .locator("input[name=vote][value=APPROVE_WITH_CONDITIONS]")
                    .check();
            // Another member has proposed a condition, so her own list starts empty.
            member.page.getByText("Agregar condición").click();
            condition(member).fill("Firmar el convenio.");
            member.page.locator("input[name=vote][value=RETURN]").check();
            onPage(condition(member)).hasCount(0);
            member.page
                    .locator("input[name=vote][value=APPROVE_WITH_CONDITIONS]")
                    .check();
            onPage(condition(member)).hasValue("Firmar el convenio.");

            List<String> asked = new ArrayList<>();
            member.page.onDialog(question -> {
                asked.add(question.type());
                question.accept();
            });
            member.open("/").open("/");
            assertThat(asked).as("a ballot keeps no draft").containsExactly("beforeunload");
        }
    }

    /** Members who have voted are recused first, so that their votes decide nothing as the voting base shrinks. */
    @Test
    @Order(4)
    void secretaryCallsANewRoundWhenAllMembersAreRecused() {
        String round = round();
        recuse("council6", round);
        for (String username : List.of("council1", "council2", "chair", "council4", "council5")) {
            PlainVisitor member = new PlainVisitor(port, as.session(username)).open("/rounds/" + round);
            member.send(member.formTo("/recusals").fill("grounds", "Mi entidad se beneficia de este asunto."), "");
        }

        try (Visitor secretary = Visitor.withSession(port, Screen.PHONE, as.session("secretary"))) {
            secretary.open("/").press("main a:text-is('Call a new round')");
            secretary.page.locator("input[name=situation]").first().check();
            secretary.page.fill("textarea[name=grounds]", "Dos entidades nombraron nuevos representantes.");
            secretary.assertNoPageProblems();
            secretary.press("button[name=_action][value=complete]");

            secretary.open(
                    "/initiatives/" + id("SELECT id::text FROM initiative WHERE name = 'Construcción'") + "/history");
            assertThat(secretary.text()).contains("called a new vote");
        }
    }

    private static Locator condition(Visitor member) {
        return member.page.locator("textarea[name='conditions[0].text']");
    }

    /** Playwright's assertions, which wait for the page, unlike AssertJ's. */
    private static LocatorAssertions onPage(Locator locator) {
        return PlaywrightAssertions.assertThat(locator);
    }

    private void recuse(String username, String round) {
        try (Visitor member = Visitor.withSession(port, Screen.PLAIN, as.session(username))) {
            member.open("/rounds/" + round);
            member.page.click("details:has(#recuse-grounds) summary");
            member.page.fill("#recuse-grounds", "Mi entidad se beneficia de este asunto.");
            member.press("form[action$='/recusals'] button");
            member.press("#confirmation button");
        }
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForObject(sql, String.class));
    }

    private String round() {
        return jdbc.queryForObject(
                "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative WHERE n.name = 'Construcción' ORDER BY r.opened_at DESC LIMIT 1",
                String.class);
    }
}
