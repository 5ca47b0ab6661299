package org.hito.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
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

    private String served(String path) {
        return Answer.of(mvc, 200, MockMvcRequestBuilders.get(path));
    }
}
