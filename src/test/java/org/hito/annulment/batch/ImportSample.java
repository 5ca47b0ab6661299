package org.hito.annulment.batch;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;
import org.hito.results.measurement.IndicatorSample;

/** A test fixture that imports an indicator's measurement by mistake, so that the import can be annulled. */
class ImportSample implements RecordSample {

    @Override
    public String type() {
        return "import";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        IndicatorSample.define(fixture, "Empresas certificadas");
        return new Mistake(
                () -> paste(fixture, "Empresas certificadas;" + fixture.today + ";12;Sondeo rápido"),
                Map.of(),
                null,
                "Sondeo rápido",
                "Sondeo rápido");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/indicators");
    }

    /** Returns the id of the import. */
    static String paste(MoneyFixture fixture, String text) {
        return fixture.post(200, fixture.path() + "/measurements", Map.of("text", text))
                .path("import")
                .asString();
    }
}
