package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for the generic correction and annulment test: a joint purchase by a network of firms, with the wrong text,
 * date and amount.
 */
class NetworkEventSample implements RecordSample {

    @Override
    public String type() {
        return "network-event";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        List<String> firms = List.of(scene.firm("Telares"), scene.firm("Hilos"));
        String network = "/networks/" + NetworkSample.found(scene, firms);
        Map<String, Object> data = Map.of(
                "kind", "PURCHASE", "day", scene.today, "firms", firms, "words", "Compraron cobre", "amount", 9000);
        return new Mistake(
                () -> record(scene, "/api" + network, data),
                Map.of("words", "Compraron estaño", "amount", 900, "day", scene.today.minusDays(2)),
                id -> network,
                "Compraron cobre",
                "Compraron estaño");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/networks");
    }

    /** Returns the id of the newest event. */
    static String record(MoneyScene scene, String network, Map<String, Object> data) {
        scene.submit(200, network + "/events", data);
        return scene.get(network).at("/events/0/id").asString();
    }
}
