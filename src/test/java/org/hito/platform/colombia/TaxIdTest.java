package org.hito.platform.colombia;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaxIdTest {

    /** Tax ids that their holders publish: two utilities, a bank, a chamber of commerce. */
    @ParameterizedTest
    @ValueSource(strings = {"890.904.996-1", "890.905.065-2", "890.903.938-8", "890.905.080-3"})
    void publishedIdsHaveTheirCheckDigit(String published) {
        TaxId.Typed typed = TaxId.read(published).orElseThrow();

        assertThat(typed.hasValidCheckDigit()).isTrue();
        assertThat(typed.taxId()).hasToString(published);
    }

    @Test
    void everyOtherCheckDigitIsWrong() {
        for (int digit = 0; digit <= 9; digit++) {
            assertThat(TaxId.read("890904996-" + digit).orElseThrow().hasValidCheckDigit())
                    .isEqualTo(digit == 1);
        }
    }

    @Test
    void transposedDigitsFailTheCheckDigit() {
        assertThat(TaxId.read("890.940.996-1").orElseThrow().hasValidCheckDigit())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"000.000.000-0", "000000-0", "", "12345-1", "12345678901-1", "890904996-12", "890904996-x", "-1"
            })
    void malformedInputIsNotParsed(String typed) {
        assertThat(TaxId.read(typed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "890904996",
                "890.904.996",
                "NIT 890904996-1",
                "890904996–1",
                "0890904996-1",
                "8909049961",
                "890904996.0"
            })
    void parsesCommonNotationsOfTheSameTaxId(String typed) {
        assertThat(TaxId.read(typed)).hasValue(new TaxId.Typed(new TaxId("890904996"), 1));
    }

    @Test
    void constructorRejectsATooShortNumber() {
        assertThatIllegalArgumentException().isThrownBy(() -> new TaxId("12345"));
    }
}
