package org.hito.firms.deal;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for the generic correction and annulment test: a sale with the wrong seller, buyer and amount. */
class DealSample implements RecordSample {

    @Override
    public String type() {
        return "deal";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> data = Map.of(
                "channel",
                "DIRECTORY",
                "seller",
                fixture.firm("Telares"),
                "buyer",
                "Almacenes Sur",
                "what",
                "Telas de lino",
                "amount",
                9000,
                "currency",
                "USD",
                "day",
                fixture.today);
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/deals", data)
                        .path("id")
                        .asString(),
                Map.of(
                        "seller",
                        fixture.firm("Hilos"),
                        "buyer",
                        "Almacenes Norte",
                        "what",
                        "Telas de seda",
                        "amount",
                        900.5),
                id -> "/initiatives/" + fixture.stage.initiative() + "/deals",
                "Telas de lino",
                "Telas de seda");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/deals");
    }
}
