package org.hito.finance;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationFixture;

/** Test data for the generic correction and annulment test: a firm's payment with the wrong amount. */
class PaymentSample implements RecordSample {

    @Override
    public String type() {
        return "payment";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        String charge = "/charges/" + fixture.charge();
        List<String> file = List.of(fixture.bean(CreationFixture.class).upload(fixture.stage));
        Map<String, Object> payment = Map.of("day", fixture.today, "amount", 987, "evidence", file);
        return new Mistake(
                () -> fixture.submit(200, "/api" + charge + "/payments", payment)
                        .at("/payments/0/id")
                        .asString(),
                Map.of("amount", 789),
                id -> charge,
                "987",
                "789");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/funding");
    }
}
