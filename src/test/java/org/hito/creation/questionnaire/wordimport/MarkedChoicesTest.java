package org.hito.creation.questionnaire.wordimport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkedChoicesTest {

    private static final List<FormOption> CHOICES = List.of(
            new FormOption("HIGH", "Alta"), new FormOption("TOP", "Alta y estable"), new FormOption("LOW", "Baja"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ☒ Alta/☐ Alta y estable/☐ Baja       | HIGH |
            ☐ Alta/☐X Alta y estable/☐ Baja      | TOP  |
            xAlta/☐ Alta y estable/☐ Baja        | HIGH |
            ☐ Alta (x)/☐ Alta y estable/☒ Baja   | HIGH |
            ✔ Alta/☐ Alta y estable/☒ Baja       | HIGH |
            Alta                                 | HIGH |
            ☐ Alta y estable                     | TOP  |
            ☐ Alta/☐ Alta y estable/☐ Baja       |      |
            ☒ Alta por ahora/☐ Baja              | HIGH | por ahora
            X Alta por ahora/☐ Baja              | HIGH | por ahora
            X Alta por ahora/☐ Baja/☐ Alta y estable | HIGH | por ahora
            No es Alta                           |      | No es Alta
            ☐ Alta/regular                       |      | regular
            """)
    void aChoiceIsReadFromItsMarkOrItsWords(String cell, @Nullable String chosen, @Nullable String words) {
        MarkedChoices read =
                MarkedChoices.read(cell.replace('/', '\n'), "☐ Alta\n☐ Alta y estable\n☒ Baja", CHOICES, false);

        assertThat(read.chosen()).isEqualTo(Stream.ofNullable(chosen).toList());
        assertThat(read.words()).isEqualTo(Stream.ofNullable(words).toList());
    }
}
