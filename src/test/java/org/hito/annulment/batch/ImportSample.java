package org.hito.annulment.batch;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;
import org.hito.results.measurement.IndicatorSample;

/** A test fixture that imports an indicator's measurement by mistake, so that the import can be annulled. */
class ImportSample implements RecordSample {

    @Override
    public String type() {
        return "import";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        IndicatorSample.define(scene, "Empresas certificadas");
        return new Mistake(
                () -> paste(scene, "Empresas certificadas;" + scene.today + ";12;Sondeo rápido"),
                Map.of(),
                null,
                "Sondeo rápido",
                "Sondeo rápido");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/indicators");
    }

    /** Returns the id of the import. */
    static String paste(MoneyScene scene, String text) {
        return scene.post(200, scene.path() + "/measurements", Map.of("text", text))
                .path("import")
                .asString();
    }
}
