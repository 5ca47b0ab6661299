package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** The title of a workbook's sheet says what its numbers are in. */
@HitoTest
@AtDepth(Depth.CI)
class WorkbookUnitsTest {

    @Autowired
    ApplicationContext context;

    private InitiativeImportFixture fixture;
    private LocalDate day;

    @BeforeEach
    void aDirectorWithACouncil() {
        fixture = new InitiativeImportFixture(context);
        day = LocalDate.of(fixture.today.getYear() - 1, 2, 16);
    }

    @AfterEach
    void restoreTheCouncil() {
        fixture.close();
    }

    @Test
    void anotherCurrencyInATitleIsAFault() {
        TestWorkbook workbook = measurement("USD", "Cifras en pesos")
                .sheet("Aportes", "Cifras en dólares")
                .row("Aportes", "Aportante", "Origen", "Valor", "Fecha del compromiso", "Moneda")
                .row("Aportes", "Fondo " + fixture.mark, "Cooperación", 52_000, day, "")
                .row("Aportes", "Agencia " + fixture.mark, "Cooperación", 18_000, day, "USD");

        assertThat(preview(workbook).path("faults"))
                .extracting(
                        it -> it.path("sheet").asString() + " " + it.path("row").asInt())
                .containsExactlyInAnyOrder("Mediciones 3", "Aportes 3");
    }

    @Test
    void anotherUnitInATitleIsAskedAbout() {
        assertThat(preview(measurement("kg", "Cifras en toneladas")).path("warnings"))
                .filteredOn(it -> it.hasNonNull("question"))
                .extracting(it -> it.path("code").asString())
                .containsExactly("OTHER_UNIT");
    }

    @Test
    void theIndicatorsOwnCurrencyRaisesNothing() {
        assertThat(preview(measurement("USD", "Cifras en dólares")).path("faults"))
                .isEmpty();
    }

    private JsonNode preview(TestWorkbook workbook) {
        return fixture.preview(fixture.importedInitiative(), workbook);
    }

    private TestWorkbook measurement(String unit, String title) {
        return new TestWorkbook()
                .sheet(
                        "Indicadores",
                        "Indicador;Unidad;Sentido;Periodicidad;Área;Qué evalúa;Nivel;Línea base;Fecha línea base;Meta;Fecha meta")
                .row(
                        "Indicadores",
                        "Café",
                        unit,
                        "Aumentar",
                        "Anual",
                        "Exportaciones",
                        "El cluster",
                        "Final",
                        10,
                        day,
                        20,
                        fixture.today.plusYears(1))
                .sheet("Mediciones", title)
                .row("Mediciones", "Indicador", "Fecha", "Valor")
                .row("Mediciones", "Café", day.plusDays(1), 15);
    }
}
