package org.hito.firms.market;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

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
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> step = Map.of(
                "firm",
                scene.firm("Café"),
                "market",
                "EC",
                "stage",
                "REGULAR",
                "reachedOn",
                scene.today,
                "evidence",
                "Factura",
                "helped",
                "NOTHING");
        Function<Map<String, Object>, String> enter = it ->
                scene.submit(201, scene.path() + "/markets", it).path("id").asString();
        Map<String, Object> other = new HashMap<>(step);
        other.put("market", "MX");
        var unused = enter.apply(other);
        return new Mistake(
                () -> enter.apply(step), Map.of("market", "PE"), id -> scene.path() + "/markets", "Ecuador", "Perú");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/markets");
    }
}
