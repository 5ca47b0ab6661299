package org.hito.form.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityParserTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11,5 %                  | %                        | 11.5
            11.5%                   | porcentaje de las ventas | 11.5
            -3 por ciento           | %                        | -3
            1.200 Empresas          | empresas                 | 1200
            12 mil                  | empleos                  | 12000
            325,5 millones          | COP                      | 325500000
            $ 325,5 M               | pesos                    | 325500000
            325,5 millones          | millones de USD          | 325.5
            US$ 325.5 million       | MUSD                     | 325.5
            1,2 mil millones        | millones de pesos        | 1200
            500 millones de pesos   | miles de millones de COP | 0.5
            4 casos                 | casos por mil habitantes | 4
            80 m2                   | m²                       | 80
            """)
    void readsTheNumberInTheUnitOfTheField(String typed, String unit, BigDecimal expected) {
        assertThat(QuantityParser.read(typed, 2, unit)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11,5 %          | empresas
            5 dólares       | COP
            $ 325           | millones de pesos
            1,500 millones  | COP
            10-12 %         | %
            ,5 %            | %
            (5)             | %
            3 millones      | ''
            """)
    void rejectsOtherUnitsAndAmbiguousNumbers(String typed, String unit) {
        assertThat(QuantityParser.read(typed, 2, unit)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"325,5 millones|325500000", "500 mil pesos|500000", "2 mill.|2000000"})
    void readsAmountsWithAScale(String typed, BigDecimal expected) {
        assertThat(AmountParser.read(typed, 2, "COP")).contains(expected);
    }
}
