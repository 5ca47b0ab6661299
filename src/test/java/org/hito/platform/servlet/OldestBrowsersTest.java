package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

/** Every stylesheet that is served works in iOS 16.4 and Chrome 111. */
@HitoTest
class OldestBrowsersTest {

    /** Colours that those browsers cannot compute, and nested rules. */
    private static final Pattern TOO_NEW =
            Pattern.compile("light-dark\\(|(rgb|hsl|oklch|oklab|color)\\(\\s*from |[{;]\\s*&|@scope");

    @Autowired
    MockMvc mvc;

    @Test
    void noSheetNeedsANewerBrowser() throws IOException {
        List<String> sheets = Stream.of(
                        new PathMatchingResourcePatternResolver().getResources("classpath*:static/assets/*.css"))
                .map(it -> "/assets/" + it.getFilename())
                .toList();

        assertThat(sheets)
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(
                        it -> assertThat(TOO_NEW.matcher(served(it)).results().map(MatchResult::group))
                                .as(it)
                                .isEmpty());
        assertThat(served("/public/look/f2b705.css"))
                .doesNotContainPattern(TOO_NEW)
                .contains("var(--lightningcss-dark,");
        assertThat(sheets)
                .filteredOn(it -> it.matches("/assets/(app|public)-.*"))
                .hasSize(2)
                .allSatisfy(it -> assertThat(served(it).contains("--lightningcss-dark:initial"))
                        .as("%s sets the switches of the brand's sheet", it)
                        .isTrue());
    }

    /** The media feature needs Safari 17 or Chrome 120. */
    @Test
    void everyRuleForPagesWithScriptAlsoAppliesThroughAClass() throws IOException {
        String sheets = sources("css");
        List<String> rules = Pattern.compile("(?s)@media \\(scripting: enabled\\) \\{\\n(.*?)\\n}")
                .matcher(sheets)
                .results()
                .flatMap(it -> it.group(1).lines())
                .map(it -> "\n" + it.strip())
                .toList();

        assertThat(rules).isNotEmpty().allMatch(sheets.replace(":where(.has-script) ", "")::contains);
    }

    /** The second argument needs Chrome 112. */
    @Test
    void noScriptGivesItsButtonToFormData() throws IOException {
        assertThat(sources("js")).doesNotContainPattern("new FormData\\(\\w+,");
    }

    private static String sources(String kind) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Resource file : new PathMatchingResourcePatternResolver()
                .getResources("file:src/main/frontend/" + kind + "/**/*." + kind)) {
            all.append(file.getContentAsString(StandardCharsets.UTF_8));
        }
        return all.toString();
    }

    private String served(String path) {
        return Answer.of(mvc, 200, MockMvcRequestBuilders.get(path));
    }
}
