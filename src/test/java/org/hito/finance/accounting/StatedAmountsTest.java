package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.finance.accounting.AccountingFiles.BANK;
import static org.hito.finance.accounting.AccountingFiles.booked;
import static org.hito.finance.accounting.AccountingFiles.map;
import static org.hito.finance.accounting.AccountingFiles.openQuestions;

import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A currency or scale that an accounting file states is asked about, wherever it stands. */
class StatedAmountsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fecha;Valor / 13/03/2026;50 /  / Nota: cifras en dólares | currency | COP       | 50/0
            Fecha;Valor / 13/03/2026;50 / Cifras en dólares          | currency | COP       | 50/0
            Fecha;Valor (MXN) / 13/03/2026;50                        | currency | COP       | 50/0
            Fecha;Valor (mill.) / 13/03/2026;4,8                     | scale.B  | MILLIONS  | 4800000/0
            Fecha;Valor (M$) / 13/03/2026;4,8                        | scale.B  | MILLIONS  | 4800000/0
            Fecha;Valor (000) / 13/03/2026;48                        | scale.B  | THOUSANDS | 48000/0
            Fecha;Valor;Unidad / 13/03/2026;48;miles                 | scale.B  | THOUSANDS | 48000/0
            """)
    void nothingIsBookedUntilTheAnswer(String file, String key, String answer, String expected) {
        Mapping open = map(file.replace(" / ", "\n"), BANK);
        Mapping answered = open.with(Answers.NONE.with(key, answer));

        assertThat(openQuestions(open)).extracting(Question::key).containsExactly(key);
        assertThat(booked(open)).isEqualTo("0/0");
        assertThat(openQuestions(answered)).isEmpty();
        assertThat(booked(answered)).isEqualTo(expected);
    }
}
