package org.hito.finance;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationScene;

/** Test data for the generic correction and annulment test: a firm's payment with the wrong amount. */
class PaymentSample implements RecordSample {

    @Override
    public String type() {
        return "payment";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        String charge = "/charges/" + scene.charge();
        List<String> file = List.of(scene.bean(CreationScene.class).upload(scene.stage));
        Map<String, Object> payment = Map.of("day", scene.today, "amount", 987, "evidence", file);
        return new Mistake(
                () -> scene.submit(200, "/api" + charge + "/payments", payment)
                        .at("/payments/0/id")
                        .asString(),
                Map.of("amount", 789),
                id -> charge,
                "987",
                "789");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/funding");
    }
}
