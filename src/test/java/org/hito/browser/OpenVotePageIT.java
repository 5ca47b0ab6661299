package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The page of a vote stays open while the connection is lost, or the vote closes. */
@HitoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class OpenVotePageIT {

    private static final String GROUNDS = ".ballot [name=grounds]";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CouncilFixture fixture;

    private SubmittedMilestone council;
    private Visitor chair;
    private Page page;

    @BeforeEach
    void open() {
        council = fixture.council(3);
        chair = Visitor.withSession(
                port, Screen.DESK, as.cookie(council.chair()).getValue());
        page = chair.open("/rounds/" + fixture.last(council).id()).page;
    }

    @AfterEach
    void leave() {
        chair.close();
    }

    @Test
    void aFirstAndAChangedBallotKeepTheirTextInThePageAndNowhereElse() {
        chair.press("input[name=vote][value=REJECT]");
        for (String reason : List.of("Faltan las cifras", "Faltan las cifras y el mapa")) {
            page.fill(GROUNDS, reason);
            page.context().setOffline(true);
            chair.press(".ballot button.btn-primary");

            assertThat(page.innerText(".request-failure")).contains("no hay conexión");
            assertThat(page.inputValue(GROUNDS)).isEqualTo(reason);
            assertThat((String) page.evaluate("JSON.stringify([localStorage, sessionStorage])"))
                    .doesNotContain("cifras");

            page.context().setOffline(false);
            chair.press(".request-failure button");
            assertThat(fixture.last(council).remarks("", ""))
                    .singleElement()
                    .satisfies(it -> assertThat(it.grounds()).isEqualTo(reason));
        }
    }

    @Test
    void anErrorResponseLeavesTheCountInPlace() {
        String count = page.innerText("#count");
        page.route(
                "**/count",
                it -> it.fulfill(new Route.FulfillOptions().setStatus(503).setBody("<p>Fuera de servicio</p>")));

        poll();

        assertThat(page.innerText("#count")).isEqualTo(count);
    }

    @Test
    void anEndedSessionLeadsToTheSignIn() {
        page.context().clearCookies();

        poll();

        page.waitForURL("**/sign-in*");
        assertThat(page.locator("#count").count()).isZero();
    }

    @Test
    void anEndedSessionLeavesATypedBallotInPlace() {
        typeGrounds();
        page.context().clearCookies();
        List<String> dialogs = new ArrayList<>();
        page.onDialog(it -> dialogs.add(it.type()));

        poll();

        assertThat(page.inputValue(GROUNDS)).isEqualTo("Faltan las cifras");
        assertThat(dialogs).isEmpty();
    }

    /** Without the Navigation API, as in the oldest supported Safari and Firefox, an anchor fires popstate. */
    @Test
    void goingBackFromAnAnchorLeavesATypedBallotInPlace() {
        page.addInitScript("Object.defineProperty(window, 'navigation', { value: undefined })");
        chair.perform(page::reload);
        typeGrounds();
        poll();

        chair.perform(() -> page.locator("a.skip").press("Enter"));
        page.evaluate("window.samePage = true");
        chair.perform(page::goBack);

        assertThat(page.evaluate("window.samePage")).isEqualTo(true);
        assertThat(page.inputValue(GROUNDS)).isEqualTo("Faltan las cifras");
    }

    private void typeGrounds() {
        chair.press("input[name=vote][value=REJECT]");
        page.fill(GROUNDS, "Faltan las cifras");
    }

    /** Fires the event of htmx's timer. */
    private void poll() {
        chair.perform(() -> page.waitForResponse("**/count", () -> page.dispatchEvent("#count", "every")));
    }

    @Test
    void theHeaderAndTheButtonsFollowTheClosing() {
        assertThat(page.innerText(".standing")).contains("Falta su voto");
        assertThat(page.locator("form[action$='/adjourn']").count()).isEqualTo(1);

        List.of(1, 2).forEach(it -> fixture.vote(council, it, Vote.APPROVE));

        page.getByText("La votación terminó").waitFor();
        assertThat(page.innerText(".standing")).contains("Aprobado").doesNotContain("Falta su voto");
        assertThat(page.locator(".ballot, form[action$='/adjourn'], #page [hx-get]")
                        .count())
                .isZero();
        assertThat(page.locator("h1").count()).isEqualTo(1);
    }
}
