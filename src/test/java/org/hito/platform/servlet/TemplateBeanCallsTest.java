package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Checks that templates show the data of their model, and call beans only to format it. */
class TemplateBeanCallsTest {

    private static final Path TEMPLATES = Path.of("src/main/resources/templates");
    private static final Path REMAINING_CALLS = Path.of("src/test/resources/template-bean-calls.txt");
    private static final int MAX_LINE_LENGTH = 160;

    /** Lower it when you remove a call. Never raise it. */
    private static final int LISTED_CALLS = 118;

    /** These beans turn their arguments into text, links or drawings. They load no record and check no permission. */
    private static final Set<String> FORMATTERS = Set.of(
            "achievementRows",
            "amounts",
            "briefTexts",
            "dateFormatter",
            "durationFormatter",
            "eventTypes",
            "formVersions",
            "fundingTables",
            "itemTitles",
            "mapDrawings",
            "messageFormatter",
            "messageSource",
            "milestoneSlippage",
            "whatsAppLinks");

    /** The pages of phases, tasks, votes, gates and Home, and their own fragments. */
    private static final List<String> CORE = List.of(
            "assurance/home-work",
            "briefing/brief",
            "council/decision",
            "council/named-steps",
            "council/outcome",
            "council/papers",
            "council/proposed-conditions",
            "council/recorded-votes",
            "council/round",
            "council/schedule",
            "creation/phase",
            "creation/phase-steps",
            "creation/step",
            "creation/step-draft",
            "dashboard/audit-questions",
            "dashboard/first-steps",
            "dashboard/home",
            "dashboard/home-summary",
            "dashboard/home-votes",
            "dashboard/initiative",
            "dashboard/initiative-list",
            "dashboard/status/cards",
            "dashboard/steps",
            "form/draft",
            "fragments/phase-line",
            "project/earlier-gates",
            "project/gate",
            "project/gate-decision",
            "project/gate-decisions",
            "workflow/conversation",
            "workflow/hand-over",
            "workflow/inbox",
            "workflow/late-input",
            "workflow/pending",
            "workflow/steps",
            "workflow/task",
            "workflow/task-diagram");

    /** A bean, with or without a method. An email address has a word before its "@". */
    private static final Pattern BEAN = Pattern.compile("(?<![\\w.-])@([a-z]\\w*)(?:\\s*\\??\\.\\s*(\\w+))?");

    private static final Pattern COMMENT = Pattern.compile("<!--/\\*(?!/).*?\\*/-->", Pattern.DOTALL);
    private static final Pattern CSS_RULE = Pattern.compile("@(page|media|font-face|(top|bottom)-\\w+)\\b[^{}\"]*\\{");

    @Test
    void noTemplateHasANewCallThatFetchesData() throws IOException {
        Set<String> unlisted = allCalls();
        listedCalls().forEach(unlisted::remove);

        assertThat(unlisted)
                .as("Let the controller put the value into the model. Do not add to %s", REMAINING_CALLS)
                .isEmpty();
    }

    @Test
    void everyListedCallStillExists() throws IOException {
        Set<String> gone = new TreeSet<>(listedCalls());
        gone.removeAll(allCalls());

        assertThat(gone).as("Delete these lines from %s", REMAINING_CALLS).isEmpty();
    }

    @Test
    void theListOnlyShrinks() throws IOException {
        assertThat(listedCalls()).hasSize(LISTED_CALLS);
    }

    @ParameterizedTest
    @FieldSource("CORE")
    void aCoreTemplateCallsOnlyFormatters(String template) {
        assertThat(calls(read(template))).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("CORE")
    void aCoreTemplateHasShortLines(String template) {
        assertThat(read(template).lines().filter(it -> it.length() > MAX_LINE_LENGTH))
                .as("Put one attribute on each line")
                .isEmpty();
    }

    @Test
    void findsBeansButNotAddressesStylesOrComments() {
        String template = """
                <style>@page { @bottom-left { content: "" } }</style> <!--/* @old.call() */-->
                <a th:href="@{/people}" title="ana@example.org" th:text="${@dateFormatter.day(@backups.status().at)}"
                   th:with="alias=${@buttons}">[[${!@passkeys?.has(me)}]]</a>
                """;

        assertThat(calls(template)).containsExactly("backups.status", "buttons", "passkeys.has");
    }

    private static List<String> listedCalls() throws IOException {
        return Files.readAllLines(REMAINING_CALLS).stream()
                .filter(it -> !it.isBlank() && !it.startsWith("#"))
                .toList();
    }

    /** Each as {@code template bean.method}. */
    private static Set<String> allCalls() throws IOException {
        Set<String> all = new TreeSet<>();
        try (Stream<Path> files = Files.walk(TEMPLATES)) {
            files.map(it -> TEMPLATES.relativize(it).toString().replace('\\', '/'))
                    .filter(it -> it.endsWith(".html"))
                    .map(it -> it.substring(0, it.length() - ".html".length()))
                    .forEach(template -> calls(read(template)).forEach(it -> all.add(template + " " + it)));
        }
        return all;
    }

    /** The calls of beans that do more than format. */
    private static List<String> calls(String html) {
        String code = CSS_RULE.matcher(COMMENT.matcher(html).replaceAll("")).replaceAll("");
        return BEAN.matcher(code)
                .results()
                .filter(it -> !FORMATTERS.contains(it.group(1)))
                .map(it -> it.group(2) == null ? it.group(1) : it.group(1) + "." + it.group(2))
                .toList();
    }

    private static String read(String template) {
        try {
            return Files.readString(TEMPLATES.resolve(template + ".html"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
