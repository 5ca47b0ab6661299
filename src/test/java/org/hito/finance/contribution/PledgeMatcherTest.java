package org.hito.finance.contribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which pledge a row replaces. Each is written as its amount, currency and purpose, and a guess ends with "?". */
class PledgeMatcherTest {

    private static final PledgeMatcher<String> MATCHER = new PledgeMatcher<>(
            it -> it.split(" ", 3)[2],
            it -> new BigDecimal(it.split(" ")[0]),
            (pledge, row) -> pledge.split(" ")[1].equals(row.split(" ")[1]));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            120 COP Feria                              | 150 COP Sueldos               | 120 by 150?
            120 COP Feria                              | 120 USD Feria                 | ''
            120 COP Feria                              | 50 COP Sueldos;110 COP Viajes | 120 by 110?
            120 COP Feria;30 COP Estudio               | 40 COP Sueldos                | 30 by 40?
            120 COP Feria;30 COP Estudio               | 120.00 COP Sueldos            | 120 by 120.00
            120 COP Feria;30 COP Diagnóstico           | 120 COP DIAGNOSTICO.          | 30 by 120
            120 COP Feria;30 COP Estudio de mercado    | 120 COP Estudio               | 30 by 120
            120 COP Estudio de mercado;30 COP Estudio  | 120 COP Estudio               | 30 by 120
            120 COP Feria;30 COP Estudios              | 100 COP Estudio               | 120 by 100?
            120 COP Feria;30 COP Estudio               | 100 COP Viajes;120 COP Sede   | 120 by 120;30 by 100?
            60 COP Feria;40 COP Estudio                | 50 COP Viajes                 | 60 by 50?
            60 COP Feria;60 COP Feria                  | 60 COP Feria                  | 60 by 60
            """)
    void aRowReplacesAtMostOnePledge(String pledges, String rows, String expected) {
        List<String> matches = MATCHER.match(List.of(pledges.split(";")), List.of(rows.split(";"))).stream()
                .map(it -> it.pledge().split(" ")[0] + " by " + it.row().split(" ")[0] + (it.guessed() ? "?" : ""))
                .toList();

        assertThat(String.join(";", matches)).isEqualTo(expected);
    }
}
