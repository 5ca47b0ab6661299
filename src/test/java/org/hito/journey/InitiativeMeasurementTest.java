package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the form that records a measurement for one of an initiative's indicators. The value is read in the unit of the
 * chosen indicator.
 */
class InitiativeMeasurementTest extends ProjectJourney {

    @Test
    void theValueIsReadInTheUnitOfTheChosenIndicator() {
        String share = defineIndicator("Participación", "%");
        String sales = defineIndicator("Ventas", "millones de pesos");

        measure(302, share, "11,5 %");
        measure(302, sales, "325,5 millones");

        assertThat(measure(422, sales, "12,5 %")).contains("value=\"12,5 %\"");
        assertThat(values(share)).containsExactly("11.5");
        assertThat(values(sales)).containsExactly("325.5");
        assertThat(page("director", "/indicators/" + sales + "/measurements")).contains(">millones de pesos</span>");
    }

    @Test
    void anIndicatorOfAnotherInitiativeCannotBeChosen() {
        String foreign = defineIndicator("Participación", "%");
        initiative = player.register("Sin indicadores");

        assertThat(measure(422, foreign, "5")).contains("aún no tiene indicadores");
        assertThat(values(foreign)).isEmpty();
    }

    private String measure(int status, String indicator, String value) {
        return submitPage(
                status,
                "/initiatives/" + initiative + "/measurements/new",
                "indicator",
                indicator,
                "value",
                value,
                "day",
                today());
    }

    private List<String> values(String indicator) {
        return client.get("director", "/api/indicators/" + indicator + "/measurements")
                .must(200)
                .body()
                .findValuesAsString("value");
    }
}
