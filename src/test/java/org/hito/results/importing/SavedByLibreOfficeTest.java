package org.hito.results.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.hito.platform.i18n.MessageBundles;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests parsing one table of measurements as LibreOffice saves it in each file format. The table has a title, merged
 * year headings above quarters, and footnotes.
 */
class SavedByLibreOfficeTest {

    @ParameterizedTest
    @ValueSource(strings = {"xlsx", "csv", "xls", "ods"})
    void everyQuarterIsReadWithoutAQuestion(String extension) throws IOException {
        String name = "libreoffice-merged-quarters." + extension;
        byte[] content = new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
        MeasurementSchema schema = new MeasurementSchema(
                MessageBundles.of("i18n/results"),
                List.of(TestIndicators.of("Exportaciones", "USD"), TestIndicators.of("Ahorro en compras", "%")));

        Mapping mapping = Mapping.of(schema, List.of(new SheetReader().open(name, content)), Answers.NONE);

        assertThat(mapping.settled()).isTrue();
        assertThat(schema.read(mapping.sheet()).values())
                .map(it -> it.indicator().name() + " " + it.date() + " "
                        + it.amount().value())
                .containsExactly(
                        "Exportaciones 2024-03-31 1250.5",
                        "Exportaciones 2024-06-30 1350.5",
                        "Exportaciones 2024-09-30 1450.5",
                        "Exportaciones 2024-12-31 1550.5",
                        "Exportaciones 2025-03-31 1650.5",
                        "Exportaciones 2025-06-30 1750.5",
                        "Exportaciones 2025-09-30 1850.5",
                        "Exportaciones 2025-12-31 1950.5",
                        "Ahorro en compras 2024-03-31 1.25",
                        "Ahorro en compras 2024-06-30 2.25",
                        "Ahorro en compras 2024-09-30 3.25",
                        "Ahorro en compras 2024-12-31 4.25",
                        "Ahorro en compras 2025-03-31 5.25",
                        "Ahorro en compras 2025-06-30 6.25",
                        "Ahorro en compras 2025-09-30 7.25");
    }
}
