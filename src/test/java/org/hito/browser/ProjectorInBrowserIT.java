package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.hito.briefing.slides.Deck;
import org.hito.briefing.slides.MatterSlides;
import org.hito.browser.Visitor.Screen;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.identity.People;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/** The projector at 1280 by 720: it follows a session, and no slide overflows or has small text. */
@BrowserTest
@AtDepth(Depth.CI)
class ProjectorInBrowserIT {

    private static final ContainsTextOptions IN_FIVE_SECONDS = new ContainsTextOptions().setTimeout(5000);

    /** Returns what is too small, or reaches beyond its slide's body or the screen. */
    private static final String FAULTS = """
            async () => {
              await document.fonts.ready;
              const slides = [...document.querySelectorAll(".slide")];
              return slides.flatMap((slide) => {
                slides.forEach((it) => (it.hidden = it !== slide));
                const room = slide.querySelector(".slide-body").getBoundingClientRect();
                const faults = [...slide.querySelectorAll("span, h2, p, li, b, text")].filter((it) => {
                  const size = parseFloat(getComputedStyle(it).fontSize) * (it.getScreenCTM?.().a ?? 1);
                  const range = document.createRange();
                  range.selectNodeContents(it);
                  const box = range.getBoundingClientRect();
                  const outside = box.right > room.right + 12 || (it.closest(".slide-body") && box.bottom > room.bottom + 4);
                  return size < 23.99 || outside;
                });
                const { scrollWidth, scrollHeight } = document.documentElement;
                return [...faults.map((it) => it.textContent), ...(scrollWidth > 1280 || scrollHeight > 720 ? ["scrolls"] : [])];
              });
            }
            """;

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    People people;

    @Autowired
    MovableClock clock;

    @Autowired
    AutowireCapableBeanFactory beans;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MatterSlides slides;

    @Autowired
    RoundList rounds;

    @Autowired
    ITemplateEngine templates;

    @Autowired
    MockMvc mvc;

    private CouncilFixture fixture;
    private SessionClient client;
    private SubmittedMilestone council;
    private UUID secretary;
    private String session = "";

    @BeforeEach
    void convene() {
        fixture = beans.createBean(CouncilFixture.class);
        client = beans.createBean(SessionClient.class);
        council = fixture.council(5);
        secretary = fixture.secretary(council);
        session = client.convened(secretary, council.body());
    }

    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void followsEachActWithinFiveSecondsAlsoAfterALostConnection() {
        clock.moveTo(client.planned(session, secretary));
        try (Visitor wall = projector()) {
            Locator slide = wall.page.locator(".slide:visible");
            wall.assertNoPageProblems();
            client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2"));
            assertThat(slide).containsText("Hay quórum", IN_FIVE_SECONDS);
            client.ok(secretary, post(session + "/items/1/present"), "{}");
            assertThat(slide).containsText("Resumen para el consejo", IN_FIVE_SECONDS);
            wall.assertNoPageProblems();
            wall.page.keyboard().press("PageDown");
            assertThat(slide).containsText("2 / ");
            wall.page.keyboard().press("ArrowLeft");
            assertThat(slide).containsText("1 / ");

            wall.page.route("**/projector", route -> route.abort());
            assertThat(wall.page.locator("#offline")).isVisible();
            client.ok(secretary, post(session + "/items/1/open"), "{}");
            wall.page.unroute("**/projector");
            assertThat(slide).containsText("0 de 3 han votado", IN_FIVE_SECONDS);
            assertThat(wall.page.locator("#offline")).isHidden();

            List.of(0, 1, 2).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
            assertThat(slide).containsText("Aprobado", IN_FIVE_SECONDS);
            assertThat(faults(wall)).isEmpty();
        }
    }

    @Test
    void noSlideOfTheDemonstrationOrOfALongMilestoneOverflows() throws Exception {
        String paragraph =
                "Las empresas del oriente acordaron exportar juntas, con MÁS VOLUMEN y un mismo laboratorio. "
                        .repeat(30);
        String text = (paragraph + "\n").repeat(3) + "W".repeat(300) + "\nSe solicita: " + paragraph;
        UUID lengthy = fixture.submitMilestone(council, Phase.STRATEGY, text);
        List<UUID> items = jdbc.sql("SELECT id FROM council_item ORDER BY submitted_at, id")
                .query(UUID.class)
                .list();
        try (Visitor wall = projector()) {
            wall.page.route("**/projector", route -> route.abort());
            for (UUID item : items) {
                Deck deck = slides.of(rounds.item(item));
                Map<String, Object> frame =
                        Map.of("logo", "", "communityName", Map.of("shared", "Cámara", "own", "del Sur"));
                String html = templates.process(
                        "briefing/projector",
                        Set.of("div.deck"),
                        new Context(Locale.of("es"), Map.of("deck", deck, "frame", frame)));
                wall.page.evaluate("html => document.querySelector('.deck').outerHTML = html", html);
                if (item.equals(lengthy)) {
                    String shown =
                            String.join("", wall.page.locator(".slide-text").allTextContents());
                    assertThat(shown.replaceAll("\\s", "")).hasSameSizeAs(text.replaceAll("\\s", ""));
                }
                assertThat(faults(wall)).as(deck.header()).isEmpty();
            }
        }
        for (UUID item : Stream.concat(Depth.sample(items, 6).stream(), Stream.of(lengthy))
                .toList()) {
            byte[] pdf = mvc.perform(get("/items/" + item + "/slides.pdf").with(as.visitor("auditor")))
                    .andReturn()
                    .getResponse()
                    .getContentAsByteArray();
            PdfUa.assertConforms(pdf);
            try (PDDocument pages = Loader.loadPDF(pdf)) {
                assertThat(pages.getNumberOfPages())
                        .isEqualTo(slides.of(rounds.item(item)).slides().size());
            }
        }
    }

    private Visitor projector() {
        Visitor wall = Visitor.withSession(
                port,
                Screen.DESK,
                as.session(people.find(secretary).orElseThrow().username()));
        wall.page.setViewportSize(1280, 720);
        return wall.open(session.replace("/api", "") + "/projector");
    }

    private static List<?> faults(Visitor wall) {
        return (List<?>) wall.page.evaluate(FAULTS);
    }
}
