package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.dashboard.help.Guide;
import org.hito.dashboard.help.HelpTopic;
import org.hito.dashboard.help.HelpTopics;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.layout.HelpLinks;
import org.hito.platform.layout.MenuEntry;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.util.HtmlUtils;

/** Compares the help with the menus of the demonstration, and checks the ways that lead to a topic. */
@DemoTest
@AtDepth(Depth.CI)
class HelpMenusTest {

    private static final Pattern MENU_PATH = Pattern.compile("<em>([^<]+ › [^<]+)</em>");

    /** One operates and one is in creation, so their tabs differ. */
    private static final List<String> INITIATIVES = List.of("Energía Eléctrica", "Construcción");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    HelpTopics topics;

    @Autowired
    HelpLinks help;

    @Autowired
    Initiatives initiatives;

    @Autowired
    List<MenuEntry> menu;

    @Autowired
    List<SectionPage> tabs;

    private final Map<List<String>, PlainVisitor> opened = new HashMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void everyMenuPathCanBeFollowedByTheReaderOfItsGuide(String language) {
        List<String> followed = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        for (HelpTopic topic : topics.all(Locale.of(language))) {
            MENU_PATH.matcher(topic.html()).results().forEach(match -> {
                String path = HtmlUtils.htmlUnescape(match.group(1));
                boolean exists = exists(List.of(path.split(" › ")), reader(topic.guide()), language);
                (exists ? followed : wrong)
                        .add("%s/%s: %s".formatted(topic.guide().slug(), topic.id(), path));
            });
        }

        assertThat(wrong).isEmpty();
        assertThat(followed).isNotEmpty();
    }

    @Test
    void aPathMustStayInItsSectionAndBeVisibleToTheReader() {
        assertThat(exists(List.of("Plan", "Indicadores"), "director", "es")).isTrue();
        assertThat(exists(List.of("Gobierno", "Indicadores"), "director", "es")).isFalse();
        assertThat(exists(List.of("Administración", "Personas"), "admin", "es")).isTrue();
        assertThat(exists(List.of("Administración", "Personas"), "director", "es"))
                .isFalse();
    }

    @Test
    void everyPageOfTheMainMenuAndEveryTabOfAnInitiativeHasATopic() {
        Initiative initiative =
                initiatives.all(List.of(id(INITIATIVES.getFirst()))).getFirst();
        Stream<String> pages = Stream.concat(
                menu.stream().map(MenuEntry::path),
                tabs.stream().map(it -> URI.create(it.url().apply(initiative)).getPath()));

        assertThat(pages)
                .isNotEmpty()
                .filteredOn(it -> help.topicOf(it, List.of()).isEmpty())
                .as("Add these pages to help-routes.txt")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"secretary, SECRETARY, convene", "chair, COUNCIL, start", "admin, ADMINISTRATOR, councils"})
    void aPageAndTheIndexLeadToTheReadersOwnGuide(String user, Guide guide, String topic) {
        assertThat(open("/councils", user, "es").links("bar-tools")).contains(guide.path(topic));
        assertThat(open("/help", user, "es").links("lines")).startsWith(guide.path());
    }

    @Test
    void anUnknownTopicOpensItsGuide() {
        assertThat(open(Guide.AUDITOR.path("gone"), "auditor", "es").links("help-topics"))
                .contains(Guide.AUDITOR.path("verify"));
    }

    @ParameterizedTest
    @CsvSource({
        "es, anular, DIRECTOR, correct",
        "es, cómo anular un registro, DIRECTOR, correct",
        "es, impedimentos, COUNCIL, recuse",
        "es, revisar la estrategia, DIRECTOR, revise",
        "es, registro gastos, SECRETARY, money",
        "es, llevar una sesión, SECRETARY, session",
        "es, inpedimento, COUNCIL, recuse",
        "es, muestra, AUDITOR, sample",
        "en, sample, AUDITOR, sample"
    })
    void theSearchPutsFirstTheTopicWithTheWordsInItsTitle(String language, String words, Guide guide, String topic) {
        assertThat(open("/search?q=" + words.replace(' ', '+'), "director", language)
                        .links("lines"))
                .filteredOn(it -> it.startsWith("/help?"))
                .startsWith(guide.path(topic));
    }

    @Test
    void theSearchFindsWordsOfTheTextInTheReadersLanguage() {
        String search = "/search?type=help&q=generadoras";

        assertThat(open(search, "chair", "es").listItem("Fase I:")).contains("Las generadoras de Antioquia");
        assertThat(open(search, "chair", "en").links("lines")).isEmpty();
    }

    /** A path starts in the main menu or in the tabs of an initiative. */
    private boolean exists(List<String> labels, String user, String language) {
        return leadsOn("/", List.of("bar-menu", "sub-menu"), labels, user, language)
                || INITIATIVES.stream()
                        .map(it -> "/initiatives/" + id(it))
                        .anyMatch(it -> leadsOn(it, List.of("sections", "is-current"), labels, user, language));
    }

    /** @param menus the CSS classes of the menus in which the labels must be, one for each level */
    private boolean leadsOn(String page, List<String> menus, List<String> labels, String user, String language) {
        PlainVisitor visitor = open(page, user, language);
        if (labels.isEmpty()) {
            return true;
        }
        return !menus.isEmpty()
                && visitor.linkIn(menus.getFirst(), labels.getFirst())
                        .filter(it -> leadsOn(it, rest(menus), rest(labels), user, language))
                        .isPresent();
    }

    private PlainVisitor open(String page, String user, String language) {
        return opened.computeIfAbsent(
                List.of(page, user, language),
                _ -> new PlainVisitor(port, as.session(user))
                        .open(page + (page.contains("?") ? "&" : "?") + "lang=" + language));
    }

    private UUID id(String initiative) {
        return jdbc.queryForObject("SELECT id FROM initiative WHERE demo AND name = ?", UUID.class, initiative);
    }

    private static List<String> rest(List<String> list) {
        return list.subList(1, list.size());
    }

    private static String reader(Guide guide) {
        return switch (guide) {
            case METHOD, DIRECTOR -> "director";
            case COUNCIL -> "chair";
            case SECRETARY -> "secretary";
            case AUDITOR -> "auditor";
            case ADMINISTRATOR -> "admin";
        };
    }
}
