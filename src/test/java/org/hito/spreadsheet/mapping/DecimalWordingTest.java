package org.hito.spreadsheet.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.form.typed.DecimalSign;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each answer to the decimal question names the size of its reading. */
class DecimalWordingTest {

    @ParameterizedTest
    @CsvSource({
        "1'318.000,COMMA,millions.one",
        "1'318.000,POINT,thousands.one",
        "$ 24’918.000,COMMA,millions",
        "24 918.000,POINT,thousands",
        "6.164,COMMA,thousands",
        "6.164,POINT,decimals"
    })
    void everyGroupOfDigitsCounts(String example, DecimalSign sign, String magnitude) {
        assertThat(DecimalWording.of(sign, example, "").key()).isEqualTo("import.reading." + magnitude);
    }
}
