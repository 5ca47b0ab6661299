package org.hito.form.typed;

import java.util.stream.Stream;
import org.hito.organisation.enrolment.Region;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Mutator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Feeds randomly altered text to the input parsers, and checks that none of them fails with an unexpected exception.
 */
class MutatedTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ 1'234.567,50 millones",
                "9:15 p. m.",
                "31 de diciembre de 2025",
                "NIT 890.904.996-1",
                "Ana <ana@example.org>",
                "https://www.example.org/a?b=1",
                "+57 (604) 444 0000 ext. 12",
                "1. Bogotá, D.C., Bello y Caldas"
            })
    void everyReaderCopesWithDamagedText(String valid) {
        Mutator.check(it -> it.text(valid), text -> {
            AmountParser.read(text, 2, "COP");
            QuantityParser.read(text, 2, "millones de pesos");
            TypedNumberParser.read(text, 2);
            TimeOfDayParser.read(text);
            DayParser.read(text, DateOrder.DMY, PeriodKind.MONTH);
            Stream.of(TypedText.values()).forEach(it -> it.read(text));
            TaxId.read(text);
            Region.parse(text);
        });
    }
}
