package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for the generic correction and annulment test: a network of firms with the wrong name. */
class NetworkSample implements RecordSample {

    @Override
    public String type() {
        return "network";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        List<String> firms = List.of(scene.firm("Telares"), scene.firm("Hilos"));
        return new Mistake(
                () -> found(scene, firms),
                Map.of("name", "Red del Norte"),
                id -> "/networks/" + id,
                "Red del Oriente",
                "Red del Norte");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/networks");
    }

    static String found(MoneyScene scene, List<String> firms) {
        Map<String, Object> data = Map.of(
                "name",
                "Red del Oriente",
                "purpose",
                "Comprar",
                "foundedOn",
                scene.today.minusDays(30),
                "firms",
                firms,
                "rules",
                "Un voto");
        return scene.submit(201, scene.path() + "/networks", data).path("id").asString();
    }
}
