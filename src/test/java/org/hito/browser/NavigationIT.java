package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.journey.ApiClient;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Follows the navigation as each role. Every link must open a page with content. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class NavigationIT {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @ParameterizedTest
    @CsvSource({"director,7", "professional,7", "secretary,7", "chair,6", "advisor1,6", "auditor,9", "admin,7"})
    void everyMenuLinkOpens(String user, int sections) {
        PlainVisitor visitor = visitor(user).open("/");
        assertThat(visitor.links("bar-menu")).hasSize(sections).startsWith("/", "/initiatives");
        assertThat(visitor.links("me-card")).contains("/me").isSubsetOf("/me", "/me/notifications", "/mails");
        List<String> onPhone = visitor.links("fold-section");

        Set<String> onDesktop = follow(visitor, visitor.links("bar-menu"), "sub-menu");

        assertThat(onPhone).containsExactlyInAnyOrderElementsOf(onDesktop);
    }

    @ParameterizedTest
    @CsvSource({"director,true", "secretary,true", "auditor,true", "chair,false", "advisor1,false"})
    void everyPageOfAnOperatingInitiativeIsLinkedFromItsSections(String user, boolean seesWork) {
        String initiative = initiative("Energía Eléctrica");
        PlainVisitor visitor = visitor(user);
        List<String> sections = visitor.open(initiative).links("sections");

        Set<String> pages = follow(visitor, sections, "section-pages");

        assertThat(sections).hasSize(7).startsWith(initiative, initiative + "/years");
        assertThat(pages).contains(initiative + "/results", initiative + "/agreement", initiative + "/networks");
        assertThat(pages.contains(initiative + "/needs")).isEqualTo(seesWork);
    }

    @ParameterizedTest
    @CsvSource({"director,/dossier", "professional,/dossier", "chair,/dossier", "council3,/results"})
    void inCreationThePlanOpensWithTheDossierUnlessTheReaderIsRecused(String user, String plan) {
        String initiative = initiative("Construcción");
        PlainVisitor visitor = visitor(user);
        List<String> sections = visitor.open(initiative).links("sections");

        assertThat(sections).hasSize(7).startsWith(initiative, initiative + plan);
        assertThat(follow(visitor, sections, "section-pages")).isNotEmpty().doesNotContain(initiative + "/years");
    }

    @Test
    void everyReleasedUrlOpensInsideTheInitiative() {
        String initiative = initiative("Energía Eléctrica");
        PlainVisitor visitor = visitor("director");
        String released = """
                years dossier results todos goals communications continuity drill projects groups actors enrolments business-base needs
                services encounters directory deals networks anchors markets map funding movements commitments statements council direction
                agreement founding representation requests letters assessments publications history comments diagram migration proof
                """;
        for (String suffix : released.split("\\s+")) {
            check(visitor, initiative + "/" + suffix);
            assertThat(visitor.links("side-menu"))
                    .as(suffix)
                    .contains(initiative + "/" + suffix.replace("enrolments", "actors"));
        }
    }

    @Test
    void aTeamSeesWhenItsCouncilMeetsAndWhyItCannotOpenTheWholeSession() {
        Map<String, Object> session = jdbc.queryForMap("""
                SELECT s.id, s.body, s.place FROM council_session s JOIN initiative i ON i.body = s.body
                WHERE i.demo AND i.name = 'Construcción' AND s.status <> 'CANCELLED' ORDER BY s.planned DESC LIMIT 1
                """);
        String council = "/bodies/" + session.get("body");
        String link = "/sessions/" + session.get("id");
        String place = (String) session.get("place");

        assertThat(html("director", council)).contains(place, "sessions-restricted", link);
        assertThat(html("chair", council)).contains(link).doesNotContain("sessions-restricted");
        assertThat(html("admin", council)).doesNotContain(place, link);
    }

    @Test
    void aDecisionAndItsVoteAreOnePage() {
        PlainVisitor chair = visitor("chair").open("/councils");
        String decision = chair.links("lines").stream()
                .filter(link -> link.startsWith("/decisions/"))
                .findFirst()
                .orElseThrow();

        assertThat(html("chair", decision)).contains("id=\"roll-title\"", "id=\"review\"");
        assertThat(chair.open(decision).content())
                .isEqualTo(chair.open(decision.replace("decisions", "rounds")).content());
        assertThat(html("admin", "/councils")).doesNotContain("/decisions/", "/rounds/", "/minutes/", "/initiatives/");
    }

    @Test
    void theHomePageShowsTheSummaryThenPendingWorkThenAlerts() {
        assertThat(html("director", "/"))
                .containsSubsequence(
                        "id=\"summary-title\"",
                        "id=\"tasks-title\"",
                        "id=\"attention-title\"",
                        "data-level=\"AT_RISK\"");
    }

    @Test
    void switchingBetweenTableAndTimelineKeepsTheFilter() {
        for (String view : List.of("/initiatives", "/cockpit")) {
            assertThat(visitor("director").open(view + "?q=energia&mine=true").links("choices"))
                    .containsExactly("/initiatives?q=energia&mine=true", "/cockpit?q=energia&mine=true");
        }
    }

    /** Opens the sections and all pages of their sub-navigation, and returns the links. */
    private static Set<String> follow(PlainVisitor visitor, List<String> sections, String menu) {
        Set<String> opened = new LinkedHashSet<>(sections);
        for (String section : sections) {
            check(visitor, section);
            for (String page : visitor.links(menu)) {
                if (opened.add(page)) {
                    check(visitor, page);
                }
            }
        }
        return opened;
    }

    private static void check(PlainVisitor visitor, String link) {
        assertThat(visitor.open(link).content()).as(link).isNotBlank().doesNotContain("??");
        assertThat(visitor.links("bar-tools")).as(link).anyMatch(it -> it.startsWith("/help"));
    }

    private String initiative(String name) {
        return "/initiatives/"
                + jdbc.queryForObject("SELECT id FROM initiative WHERE demo AND name = ?", UUID.class, name);
    }

    private PlainVisitor visitor(String user) {
        return new PlainVisitor(port, as.session(user));
    }

    private String html(String user, String path) {
        return new ApiClient(port, as).page(as.session(user), path);
    }
}
