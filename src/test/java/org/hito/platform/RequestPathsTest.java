package org.hito.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that URLs are shown in readable form without changing their meaning. */
class RequestPathsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/search?words=Pe%C3%B1uela+Ana%20Luz&kind=a | /search?words=Peñuela Ana Luz&kind=a",
                "/a+b/c%20d?q=a%2Bb%40example.org | /a+b/c d?q=a%2Bb@example.org",
                "/search?q=R%26D%3D100%25%0A | /search?q=R%26D%3D100%25%0A",
                "/search?q=%FF%zz%4 | /search?q=%FF%zz%4",
                "/search | /search"
            })
    void decodesAUrlForDisplayButKeepsReservedAndInvalidEscapes(String asked, String told) {
        assertThat(RequestPaths.readable(asked)).isEqualTo(told);
    }
}
