package org.hito.dashboard.help;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.GeneratedDocs;
import org.hito.ManualTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the files of the help, and generates the manual's copy of the English ones. {@link ManualTest} checks their labels. */
class HelpTopicsTest {

    private static final Path FILES = Path.of("src/main/resources/i18n/help");
    private static final Locale SPANISH = Locale.of("es");

    /** The blocks of a topic, and the targets of its links. */
    private static final Pattern STRUCTURE = Pattern.compile("<(p|ol|ul|li|h\\d)\\b|href=\"[^\"]+\"");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final HelpTopics topics = new HelpTopics();

    @Test
    void everyFileIsATopicOfItsGuideInBothLanguages() throws IOException {
        List<Path> expected = Stream.of(Guide.values())
                .flatMap(guide -> guide.topics().stream().map(topic -> guide.slug() + "/" + topic))
                .flatMap(name -> Stream.of(FILES.resolve(name + ".md"), FILES.resolve(name + "_en.md")))
                .toList();

        try (Stream<Path> files = Files.walk(FILES)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactlyInAnyOrderElementsOf(expected);
        }
        assertThat(expected)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(file).content().startsWith("# "));
    }

    @Test
    void bothLanguagesHaveTheSameStructureLinksAndNumbers() {
        List<HelpTopic> english = topics.all(Locale.ENGLISH);
        List<HelpTopic> spanish = topics.all(SPANISH);

        assertThat(english).isNotEmpty().zipSatisfy(spanish, (one, other) -> {
            assertThat(one.text()).as(one.path()).isNotEqualTo(other.text());
            assertThat(found(STRUCTURE, one.html())).as(one.path()).isEqualTo(found(STRUCTURE, other.html()));
            assertThat(found(NUMBER, one.text()))
                    .as(one.path())
                    .containsExactlyInAnyOrderElementsOf(found(NUMBER, other.text()));
        });
    }

    @Test
    void everyLinkOpensATopic() {
        List<HelpTopic> all = topics.all(SPANISH);

        assertThat(all.stream().flatMap(it -> found(Pattern.compile("(?<=href=\")[^\"]+"), it.html()).stream()))
                .isNotEmpty()
                .isSubsetOf(
                        all.stream().map(it -> it.path().replace("&", "&amp;")).toList());
    }

    @Test
    void aTopicHasItsTitleApartAndNoHtmlOfItsOwn() {
        HelpTopic topic = HelpTopic.parse(Guide.COUNCIL, "vote", """
                # Votación

                Abra *Consejos*, [<b>](recuse.md) y
                [verifique](../auditor/verify_en.md).
                """);

        assertThat(topic.title()).isEqualTo("Votación");
        assertThat(topic.html()).isEqualTo("""
                <p>Abra <em>Consejos</em>, <a href="/help?guide=COUNCIL&amp;topic=recuse">&lt;b&gt;</a> y \
                <a href="/help?guide=AUDITOR&amp;topic=verify">verifique</a>.</p>
                """);
        assertThat(topic.searchText()).isEqualTo("votacion\nabra consejos, <b> y verifique.");
    }

    @ParameterizedTest
    @EnumSource
    void theManualHasTheEnglishTopics(Guide guide) throws IOException {
        String page = guide.topics().stream()
                .map(topic -> HelpTopics.markdown(guide, topic + "_en").replaceAll("(?m)^#", "##"))
                .collect(joining("\n"));

        GeneratedDocs.assertUpToDate(
                pageOf(guide), HelpTopic.LINK.matcher(page).replaceAll(link -> linkInManual(guide, link)));
    }

    private String linkInManual(Guide from, MatchResult link) {
        Guide to = link.group(1) == null ? from : Guide.ofSlug(link.group(1));
        HelpTopic topic = topics.of(to, Locale.ENGLISH).get(to.topics().indexOf(link.group(2)));
        return (to == from ? "" : "../" + pageOf(to)) + "#" + ManualTest.anchor(topic.title());
    }

    private static String pageOf(Guide guide) {
        return guide == Guide.METHOD ? "using/method.md" : "guides/" + guide.slug() + ".md";
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
