package org.hito.identity.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.identity.erasure.NameVariants.Form;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which short forms are derived from a person's name, and which are too vague to identify anyone. */
class NameVariantsTest {

    @ParameterizedTest
    @CsvSource({
        "Yolima Barrientos Cuervo, Yolima Barrientos|Yolima Cuervo|Barrientos Cuervo, ''",
        "Yolima Barrientos-Cuervo, Yolima Barrientos|Yolima Cuervo|Barrientos Cuervo, ''",
        "Juan Carlos Pérez, Juan Pérez|Carlos Pérez, Juan Carlos",
        "Dra. Ana M. Ruiz Gil, Ana Ruiz Gil|Ana Ruiz|Ana Gil|Ruiz Gil, ''",
        "María del Carmen Ruiz, María Ruiz|Carmen Ruiz, María del Carmen",
        "Luis de la Cruz Gil, Luis de la Cruz|Luis Gil|Cruz Gil, ''",
    })
    void threeWordNamesYieldTheirShortForms(String name, String telling, String given) {
        assertThat(words(name, false)).containsExactlyInAnyOrder(telling.split("\\|"));
        assertThat(String.join("|", words(name, true))).isEqualTo(given);
    }

    @Test
    void firstTwoWordsOfAFourWordNameAreGivenNames() {
        assertThat(words("Juan Carlos Pérez Gómez", false))
                .hasSize(9)
                .contains("Juan Pérez", "Juan Carlos Pérez", "Carlos Pérez", "Pérez Gómez", "Juan Gómez");
        assertThat(words("Juan Carlos Pérez Gómez", true)).containsExactly("Juan Carlos");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Ana",
                "Ana Ruiz",
                "Ana de la Cruz",
                "de la",
                "Mesa para quejas, reclamos, ideas, elogios y otras peticiones"
            })
    void tooShortOrTooLongNamesHaveNoVariants(String name) {
        assertThat(NameVariants.of(name)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Juan Pérez, JUAN CARLOS PEREZ DÍAZ, true",
        "Pérez Gómez, Pérez Gómez S.A.S., true",
        "Juan Pérez, Pérez Juan, false",
        "Juan Pérez, Juana Pérez, false",
        "Juan Pérez, Juan, false",
        "Juan Juan, Juan Pérez, false",
    })
    void variantMatchesANameThatHasItsWordsInTheSameOrder(String words, String name, boolean fits) {
        assertThat(NameVariants.fits(words, name)).isEqualTo(fits);
    }

    private static List<String> words(String name, boolean given) {
        return NameVariants.of(name).stream()
                .filter(it -> it.given() == given)
                .map(Form::words)
                .toList();
    }
}
