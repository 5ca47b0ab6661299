package org.hito.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a shortened copy of a text fits its limit and says that it was shortened. */
class ExcerptsTest {

    @ParameterizedTest
    @CsvSource({"0123456789,0123456789", "0123456789a,012345 […]", "01234 6789a,01234 […]", "01234👍789a,01234 […]"})
    void onlyATextAboveTheLimitIsShortened(String text, String excerpt) {
        assertThat(Excerpts.within(text, 10)).isEqualTo(excerpt);
    }
}
