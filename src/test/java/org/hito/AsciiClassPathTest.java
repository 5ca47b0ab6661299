package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.MalformedURLException;
import java.net.URL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code JarIT} starts the jar in a folder with an accent. */
class AsciiClassPathTest {

    @ParameterizedTest
    @CsvSource({
        "file:/Cámara%20Sur/hito.jar, file:/C%C3%A1mara%20Sur/hito.jar",
        "file:/Ca\u0301mara/hito.jar, file:/Ca%CC%81mara/hito.jar"
    })
    void anAccentIsEscapedInTheFormInWhichItIsStored(String url, String expected) throws MalformedURLException {
        assertThat(AsciiClassPath.escaped(new URL(url))).hasToString(expected);
    }

    @Test
    void anOrdinaryClassPathNeedsNoSecondStart() {
        assertThat(AsciiClassPath.relaunch(AsciiClassPathTest.class, new String[0]))
                .isFalse();
    }
}
