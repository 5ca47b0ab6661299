package org.hito.results.measurement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;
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
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> correction = Map.of(
                "name", "Toneladas desechadas",
                "unit", "toneladas",
                "direction", "DOWN",
                "responsible", username(fixture, fixture.member("PROFESSIONAL")),
                "targets", List.of(Map.of("value", 4.5, "by", fixture.today.plusYears(2))));
        return new Mistake(
                () -> define(fixture, "Kilos reciclados"),
                correction,
                id -> "/indicators/" + id,
                "Kilos reciclados",
                "Toneladas desechadas");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/indicators");
    }

    /** An indicator with a baseline of 10, a past target of 12 and a future one of 20. Returns its id. */
    public static String define(MoneyFixture fixture, String name) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "subject", "INITIATIVE",
                "name", name,
                "unit", "empresas",
                "direction", "UP",
                "area", "FIRMS",
                "level", "FINAL",
                "source", "Encuesta",
                "responsible", username(fixture, fixture.stage.director()),
                "frequency", "MONTHLY",
                "targets", targets(fixture, 12, 20)));
        data.putAll(Map.of(
                "known",
                "YES",
                "baseline",
                10,
                "baselineDate",
                fixture.today.minusYears(1),
                "baselineSource",
                "Registro"));
        return fixture.submit(201, fixture.path() + "/indicators", data)
                .path("id")
                .asString();
    }

    static List<Map<String, Object>> targets(MoneyFixture fixture, int past, int future) {
        return List.of(
                Map.of("value", past, "by", fixture.today.minusMonths(1)),
                Map.of("value", future, "by", fixture.today.plusYears(1)));
    }

    private static String username(MoneyFixture fixture, UUID person) {
        return fixture.bean(JdbcClient.class)
                .sql("SELECT username FROM person WHERE id = ?")
                .param(person)
                .query(String.class)
                .single();
    }
}
