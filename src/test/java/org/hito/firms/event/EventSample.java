package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for the generic correction and annulment test: a firm event with the wrong name and kind, whose guests have
 * not been phoned yet.
 */
public class EventSample implements RecordSample {

    @Override
    public String type() {
        return "event";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        scene.firm("Telares");
        scene.firm("Hilos");
        return new Mistake(
                () -> convene(scene),
                Map.of("name", "Feria caribe", "kind", "TRADE_MISSION"),
                id -> "/encounters/" + id,
                "Feria andina",
                "Feria caribe");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/encounters");
    }

    /** An event of today, to which all firms are invited. */
    public static String convene(MoneyScene scene) {
        Map<String, Object> data = Map.of(
                "kind",
                "FAIR",
                "name",
                "Feria andina",
                "purpose",
                "Vender",
                "firstDay",
                scene.today,
                "place",
                "Plaza",
                "agenda",
                "Citas",
                "guests",
                "ALL");
        return scene.submit(201, scene.path() + "/encounters", data).path("id").asString();
    }
}
