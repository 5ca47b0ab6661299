package org.hito.command.refused;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.typed.PlainText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.support.StaticMessageSource;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.StringTemplateResolver;

/** Checks how the input of a refused form is put back into a page, and that no field cuts what is pasted into it. */
class RefusedPageTest {

    private static final String FORM = "<form method=\"post\" action=\"/items#add\">%s</form>";
    private static final String UNSAVED = "<section id=\"unsaved-texts\"><p>Copy it</p></section>";

    @ParameterizedTest
    @CsvSource({"src/main/resources/templates", "src/main/frontend/js"})
    void noFieldHasAMaxlength(Path folder) throws IOException {
        try (Stream<Path> found = Files.walk(folder)) {
            assertThat(found.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readString(file)
                                    .lines()
                                    .filter(it -> it.matches(".*((?i:maxlength)\\s*=[^=]|[\"'](?i:maxlength)[\"']).*")))
                            .as("maxlength cuts pasted text without a word; use data-max-length in %s", file)
                            .isEmpty());
        }
    }

    @Test
    void theLengthIsThatOfTheStoredText() {
        assertThat(PlainText.length(" a\r\nb\u200b\u0007e\u0301👍\u00a0\r\n")).isEqualTo(5);
    }

    @Test
    void aLongTextStaysWholeAndGetsAMessageAndTheFocus() {
        String page = restore(
                FORM.formatted(
                        "<textarea id=\"t\" name=\"text\" data-max-length=\"5\" aria-describedby=\"hint\">old</textarea>"),
                Map.of("text", List.of("\r\n</textarea>&")));

        assertThat(page)
                .contains("aria-describedby=\"hint t-length\"", "aria-invalid=\"true\"", "autofocus")
                .contains(
                        ">\n\r\n&lt;/textarea&gt;&amp;</textarea><p class=\"length-error\" id=\"t-length\">12 of 5</p>")
                .doesNotContain("old");
    }

    @Test
    void aTextAtTheLimitGetsNoMessageAndNoMessageIsRepeated() {
        String field = "<input name=\"title\" data-max-length=\"3\">";

        assertThat(restore(FORM.formatted(field), Map.of("title", List.of("a\"c"))))
                .contains("<input name=\"title\" data-max-length=\"3\" value=\"a&quot;c\"></form>");
        assertThat(restore(FORM.formatted(field + "<p>4 of 3</p>"), Map.of("title", List.of("abcd"))))
                .containsOnlyOnce("4 of 3");
    }

    @Test
    void choicesAreRestored() {
        String page = restore(FORM.formatted("""
                        <input type="checkbox" name="a" value="1" checked><input type="checkbox" name="a" value="2">
                        <select name="s"><option value="x" selected>X</option><option value="y">Y</option></select>
                        <input type="checkbox" name="fixed" checked disabled>"""), Map.of("a", List.of("2"), "s", List.of("y")));

        assertThat(page)
                .contains("value=\"1\">", "value=\"2\" checked", "value=\"x\">", "value=\"y\" selected")
                .contains("checked disabled");
    }

    @Test
    void onlyTheFormThatWasSentIsFilledAndUnfolded() {
        String row = "<details id=\"%s\">"
                + FORM.formatted("<input name=\"text\"><input type=\"hidden\" name=\"row\" value=\"%1$s\">")
                + "</details>";

        String page = restore(
                UNSAVED + "<details>" + row.formatted("1") + row.formatted("2") + "</details>",
                Map.of("text", List.of("mine"), "row", List.of("2")));

        assertThat(page)
                .startsWith("<main><details open=\"open\"><details id=\"1\">")
                .containsOnlyOnce("mine")
                .containsSubsequence("<details id=\"2\" open=\"open\">", "mine");
    }

    @Test
    void formsWithTheSameActionAreToldApartByTheirFields() {
        String page = restore(
                FORM.formatted("<input id=\"own\" name=\"text\">")
                        + FORM.formatted("<input name=\"seat\"><input id=\"other\" name=\"text\">"),
                Map.of("text", List.of("mine"), "seat", List.of("3")));

        assertThat(page).containsOnlyOnce("mine").contains("id=\"other\" name=\"text\" value=\"mine\"");
    }

    @Test
    void aPageWithoutTheFormKeepsTheTextsToCopy() {
        String content = UNSAVED + "<form method=\"post\" action=\"/other\"><input name=\"text\"></form>";

        assertThat(restore(content, Map.of("text", List.of("mine")))).isEqualTo("<main>" + content + "</main>");
    }

    private static String restore(String content, Map<String, List<String>> sent) {
        StaticMessageSource messages = new StaticMessageSource();
        messages.addMessage("form.error.maxLength", Locale.ENGLISH, "{1} of {0}");
        SpringTemplateEngine templates = new SpringTemplateEngine();
        templates.setTemplateResolver(new StringTemplateResolver());
        templates.setTemplateEngineMessageSource(messages);
        templates.addDialect(RefusedFormConfiguration.refusedFormDialect());
        return templates.process(
                "<main>" + content + "</main>",
                new Context(Locale.ENGLISH, Map.of(PostedFormInterceptor.REDIRECTED, new PostedForm("/items", sent))));
    }
}
