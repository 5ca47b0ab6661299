package org.hito.finance;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;

/** Test data for the generic annulment test: a mistaken write-off of pledged money that is still expected. */
class WriteOffSample implements RecordSample {

    @Override
    public String type() {
        return "write-off";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        String pledge = fixture.pledge(9_000_000);
        return new Mistake(
                () -> fixture.writeOff(200, pledge, 1_234_000)
                        .at("/changes/0/id")
                        .asString(),
                Map.of(),
                id -> "/contributions/" + pledge,
                "1.234.000",
                "7.766.000");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/funding");
    }
}
