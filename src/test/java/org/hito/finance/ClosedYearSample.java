package org.hito.finance;

import java.util.Map;
import org.hito.annulment.RecordSample;

/** Test data for the generic annulment test: a financial year that was closed too early. */
class ClosedYearSample implements RecordSample {

    @Override
    public String type() {
        return "closed-year";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> year = Map.of("year", fixture.today.getYear() - 1);
        return new Mistake(
                () -> fixture.post(201, fixture.path() + "/closed-years", year)
                        .path("id")
                        .asString(),
                Map.of(),
                null,
                "cierre",
                "cerrado");
    }
}
