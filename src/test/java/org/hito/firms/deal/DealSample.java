package org.hito.firms.deal;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for the generic correction and annulment test: a sale with the wrong seller, buyer and amount. */
class DealSample implements RecordSample {

    @Override
    public String type() {
        return "deal";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> data = Map.of(
                "channel",
                "DIRECTORY",
                "seller",
                scene.firm("Telares"),
                "buyer",
                "Almacenes Sur",
                "what",
                "Telas de lino",
                "amount",
                9000,
                "currency",
                "USD",
                "day",
                scene.today);
        return new Mistake(
                () -> scene.submit(201, scene.path() + "/deals", data)
                        .path("id")
                        .asString(),
                Map.of(
                        "seller",
                        scene.firm("Hilos"),
                        "buyer",
                        "Almacenes Norte",
                        "what",
                        "Telas de seda",
                        "amount",
                        900.5),
                id -> "/initiatives/" + scene.stage.initiative() + "/deals",
                "Telas de lino",
                "Telas de seda");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/deals");
    }
}
