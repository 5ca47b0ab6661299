package org.hito.results.measurement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Test data for {@code EveryRecordTypeTest}, which corrects and annuls each type of record: an indicator entered with
 * the wrong name, unit, direction, owner and targets.
 */
public class IndicatorSample implements RecordSample {

    @Override
    public String type() {
        return "indicator";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> correction = Map.of(
                "name", "Toneladas desechadas",
                "unit", "toneladas",
                "direction", "DOWN",
                "responsible", username(scene, scene.member("PROFESSIONAL")),
                "targets", List.of(Map.of("value", 4.5, "by", scene.today.plusYears(2))));
        return new Mistake(
                () -> define(scene, "Kilos reciclados"),
                correction,
                id -> "/indicators/" + id,
                "Kilos reciclados",
                "Toneladas desechadas");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/indicators");
    }

    /** An indicator with a baseline of 10, a past target of 12 and a future one of 20. Returns its id. */
    public static String define(MoneyScene scene, String name) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "subject", "INITIATIVE",
                "name", name,
                "unit", "empresas",
                "direction", "UP",
                "area", "FIRMS",
                "level", "FINAL",
                "source", "Encuesta",
                "responsible", username(scene, scene.stage.director()),
                "frequency", "MONTHLY",
                "targets", targets(scene, 12, 20)));
        data.putAll(Map.of(
                "known",
                "YES",
                "baseline",
                10,
                "baselineDate",
                scene.today.minusYears(1),
                "baselineSource",
                "Registro"));
        return scene.submit(201, scene.path() + "/indicators", data).path("id").asString();
    }

    static List<Map<String, Object>> targets(MoneyScene scene, int past, int future) {
        return List.of(
                Map.of("value", past, "by", scene.today.minusMonths(1)),
                Map.of("value", future, "by", scene.today.plusYears(1)));
    }

    private static String username(MoneyScene scene, UUID person) {
        return scene.bean(JdbcClient.class)
                .sql("SELECT username FROM person WHERE id = ?")
                .param(person)
                .query(String.class)
                .single();
    }
}
