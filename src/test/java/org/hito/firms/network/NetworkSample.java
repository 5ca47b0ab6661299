package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for the generic correction and annulment test: a network of firms with the wrong name. */
class NetworkSample implements RecordSample {

    @Override
    public String type() {
        return "network";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        List<String> firms = List.of(fixture.firm("Telares"), fixture.firm("Hilos"));
        return new Mistake(
                () -> found(fixture, firms),
                Map.of("name", "Red del Norte"),
                id -> "/networks/" + id,
                "Red del Oriente",
                "Red del Norte");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/networks");
    }

    static String found(MoneyFixture fixture, List<String> firms) {
        Map<String, Object> data = Map.of(
                "name",
                "Red del Oriente",
                "purpose",
                "Comprar",
                "foundedOn",
                fixture.today.minusDays(30),
                "firms",
                firms,
                "rules",
                "Un voto");
        return fixture.submit(201, fixture.path() + "/networks", data)
                .path("id")
                .asString();
    }
}
