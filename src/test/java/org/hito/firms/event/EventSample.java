package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        fixture.firm("Telares");
        fixture.firm("Hilos");
        return new Mistake(
                () -> convene(fixture),
                Map.of("name", "Feria caribe", "kind", "TRADE_MISSION"),
                id -> "/encounters/" + id,
                "Feria andina",
                "Feria caribe");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/encounters");
    }

    /** An event of today, to which all firms are invited. */
    public static String convene(MoneyFixture fixture) {
        Map<String, Object> data = Map.of(
                "kind",
                "FAIR",
                "name",
                "Feria andina",
                "purpose",
                "Vender",
                "firstDay",
                fixture.today,
                "place",
                "Plaza",
                "agenda",
                "Citas",
                "guests",
                "ALL");
        return fixture.submit(201, fixture.path() + "/encounters", data)
                .path("id")
                .asString();
    }
}
