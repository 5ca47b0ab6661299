package org.hito.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that firm names match with or without a legal-form suffix, and that other words stay part of the name. */
class NameNormaliserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Generadora del Cauca Alto S.A. E.S.P.",
                "GENERADORA DEL CAUCA ALTO SAS",
                "Generadora del Cauca Alto S. en C.A.",
                "Generadora del Cauca Alto & Cía. Ltda.",
                "Generadora  del Cáuca Alto, S.A.S. BIC en liquidación"
            })
    void removesTheLegalFormFromACompanyName(String name) {
        assertThat(NameNormaliser.withoutLegalForm(name)).isEqualTo("generadora del cauca alto");
    }

    @Test
    void keepsOrdinaryWordsAndANameThatIsOnlyALegalForm() {
        assertThat(NameNormaliser.withoutLegalForm("Corporación Cauca")).isEqualTo("corporacion cauca");
        assertThat(NameNormaliser.withoutLegalForm("S.A.S.")).isEqualTo("s a s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "I+D Andina S.A.S.|i+d andina",
                "Andina, SA E.S.P.|andina",
                "Andina S.A.S. B.I.C.|andina",
                "Pérez y Cía. Ltda.|perez",
                "ana@andina.eu|ana@andina.eu",
                "S.A.S.|s.a.s.",
                "Ahorro 5 %|ahorro 5 %"
            })
    void searchInputLosesOnlyItsLegalForm(String typed, String expected) {
        assertThat(NameNormaliser.typedWithoutLegalForm(typed)).isEqualTo(expected);
    }
}
