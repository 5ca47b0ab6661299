package org.hito.firms.market;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/**
 * Test data for the generic correction and annulment test: a firm's export progress, recorded for the wrong country.
 * Its audit entry has no record id, and the firm has a second such record.
 */
class MarketStepSample implements RecordSample {

    @Override
    public String type() {
        return "market-step";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> step = Map.of(
                "firm",
                fixture.firm("Café"),
                "market",
                "EC",
                "stage",
                "REGULAR",
                "reachedOn",
                fixture.today,
                "evidence",
                "Factura",
                "helped",
                "NOTHING");
        Function<Map<String, Object>, String> enter = it ->
                fixture.submit(201, fixture.path() + "/markets", it).path("id").asString();
        Map<String, Object> other = new HashMap<>(step);
        other.put("market", "MX");
        var unused = enter.apply(other);
        return new Mistake(
                () -> enter.apply(step), Map.of("market", "PE"), id -> fixture.path() + "/markets", "Ecuador", "Perú");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/markets");
    }
}
