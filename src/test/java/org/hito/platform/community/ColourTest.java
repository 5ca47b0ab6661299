package org.hito.platform.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that pages stay readable (WCAG 2 AA) with any colour that a community chooses. */
class ColourTest {

    private static final double AA = 4.5;
    private static final Colour DARK_PAGE = new Colour(0x1b, 0x29, 0x2b);

    static Stream<Colour> colours() {
        return IntStream.range(0, 6 * 6 * 6).mapToObj(i -> new Colour(i / 36 * 51, i / 6 % 6 * 51, i % 6 * 51));
    }

    @ParameterizedTest
    @MethodSource("colours")
    void derivedColoursMeetAaContrastOnLightAndDarkBackgrounds(Colour chosen) {
        Colour light = chosen.onLight();
        assertThat(light.contrast(Colour.WHITE)).isGreaterThan(AA);
        assertThat(light.contrast(light.softOnLight())).isGreaterThan(AA);
        Colour dark = chosen.onDark();
        assertThat(dark.contrast(DARK_PAGE)).isGreaterThan(AA);
        assertThat(dark.contrast(dark.softOnDark())).isGreaterThan(AA);
        assertThat(dark.contrast(dark.textColour())).isGreaterThan(AA);
        assertThat(chosen.deep().contrast(Colour.WHITE)).isGreaterThan(AA);
    }
}
