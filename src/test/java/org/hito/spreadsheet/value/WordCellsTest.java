package org.hito.spreadsheet.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.spreadsheet.table.Cell;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordCellsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            S | true |
            SÍ. | true |
            ✓ | true |
            Falso | false |
            n.d. |  |
            quizás |  | NOT_YES_OR_NO
            """)
    void anUnknownWordIsNeitherYesNorNo(String text, Boolean value, ValueError error) {
        assertThat(YesNo.read(Cell.of(text))).isEqualTo(new Reading<>(value, error, false, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Roa, Ana <a@example.org>; | a@example.org
            mailto:a@example.org?subject=Hola | a@example.org
            a@example.org ::: b@example.org | a@example.org b@example.org
            Ana <a@example.org>; Paz, Bo <b@example.org> | a@example.org b@example.org
            a@example,org | a@example,org
            """)
    void extractsAddresses(String text, String expected) {
        assertThat(MailCell.addresses(text)).containsExactly(expected.split(" "));
    }
}
