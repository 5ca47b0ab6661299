package org.hito.platform.colombia;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaxIdColumnTest {

    @ParameterizedTest
    @CsvSource({
        "59991068 9015550032 9015550041 11109998880, INCLUDED",
        "900111222 900111333 900111444 901799995 900111555, ABSENT",
        "59991068, ABSENT",
        "59991068 9015550032, UNCERTAIN",
        "59991068 59991068 59991068 59991061, UNCERTAIN",
        "9015550032 9015550041 11109998880 59991061, ABSENT",
        "5999106-8 901555003-2 901555004-1 none, ABSENT"
    })
    void detectsWhetherAColumnIncludesCheckDigits(String cells, TaxIdColumn.CheckDigit expected) {
        assertThat(TaxIdColumn.of(List.of(cells.split(" "))).checkDigit()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "59991068, true, 5.999.106-8",
        "59991068, false, 59.991.068-6",
        "59991061, true, 5.999.106-1",
        "59991068-6, true, 59.991.068-6",
        "11109998880.0, true, 1.110.999.888-0",
        "11109998880, false, 1.110.999.888-0",
        "0009015550032, false, 901.555.003-2"
    })
    void parsesACellWithOrWithoutAnIncludedCheckDigit(String cell, boolean included, String expected) {
        assertThat(TaxIdColumn.read(cell, included).map(TaxId.Typed::written)).contains(expected);
    }
}
