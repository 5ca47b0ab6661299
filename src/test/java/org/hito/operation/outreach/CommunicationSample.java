package org.hito.operation.outreach;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/**
 * Test data for correcting and annulling records: an initiative's message to an audience, entered with the wrong text,
 * channel, date and reach.
 */
class CommunicationSample implements RecordSample {

    @Override
    public String type() {
        return "communication";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> data = Map.of(
                "audience",
                "FIRMS",
                "means",
                List.of("WEBSITE"),
                "told",
                "Feria de marzo",
                "day",
                fixture.today,
                "reach",
                900);
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/communications", data)
                        .path("id")
                        .asString(),
                Map.of(
                        "told",
                        "Feria de abril",
                        "means",
                        List.of("PRESS", "BROCHURE"),
                        "day",
                        fixture.today.minusDays(2),
                        "reach",
                        90),
                id -> "/initiatives/" + fixture.stage.initiative() + "/communications",
                "Feria de marzo",
                "Feria de abril");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/communications");
    }
}
