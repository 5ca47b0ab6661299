package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        List<String> firms = List.of(fixture.firm("Telares"), fixture.firm("Hilos"));
        String network = "/networks/" + NetworkSample.found(fixture, firms);
        Map<String, Object> data = Map.of(
                "kind", "PURCHASE", "day", fixture.today, "firms", firms, "words", "Compraron cobre", "amount", 9000);
        return new Mistake(
                () -> record(fixture, "/api" + network, data),
                Map.of("words", "Compraron estaño", "amount", 900, "day", fixture.today.minusDays(2)),
                id -> network,
                "Compraron cobre",
                "Compraron estaño");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/networks");
    }

    /** Returns the id of the newest event. */
    static String record(MoneyFixture fixture, String network, Map<String, Object> data) {
        fixture.submit(200, network + "/events", data);
        return fixture.get(network).at("/events/0/id").asString();
    }
}
