package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A measurement is recorded from the initiative, in the unit of the chosen indicator. */
class InitiativeMeasurementTest extends ProjectJourney {

    @Test
    void theValueIsReadInTheUnitOfTheChosenIndicator() {
        String share = define("Participación", "%");
        String sales = define("Ventas", "millones de pesos");

        measure(302, share, "11,5 %");
        measure(302, sales, "325,5 millones");

        assertThat(measure(422, sales, "12,5 %")).contains("value=\"12,5 %\"");
        assertThat(values(share)).containsExactly("11.5");
        assertThat(values(sales)).containsExactly("325.5");
        assertThat(page("director", "/indicators/" + sales + "/measurements")).contains(">millones de pesos</span>");
    }

    @Test
    void anIndicatorOfAnotherInitiativeCannotBeChosen() {
        String foreign = define("Participación", "%");
        initiative = player.register("Sin indicadores");

        assertThat(measure(422, foreign, "5")).contains("aún no tiene indicadores");
        assertThat(values(foreign)).isEmpty();
    }

    private String define(String name, String unit) {
        JsonNode form = client.get("director", "/api/forms/define-indicator?initiative=" + initiative).must(200).body();
        var data = new SchemaFiller(() -> "", Map.of("name", of(name), "unit", of(unit), "known", of("NO"))).fill(form);
        return client.post("director", "/api/initiatives/" + initiative + "/indicators", Map.of("data", data)).must(201).body().path("id").asString();
    }

    private String measure(int status, String indicator, String value) {
        return submitPage(status, "/initiatives/" + initiative + "/measurements/new", "indicator", indicator, "value", value, "day", today());
    }

    private List<String> values(String indicator) {
        return client.get("director", "/api/indicators/" + indicator + "/measurements").must(200).body().findValuesAsString("value");
    }
}
