package org.hito.operation.correspondence;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;

/** Test data for correcting and annulling records: a letter entered with the wrong subject. */
class LetterSample implements RecordSample {

    @Override
    public String type() {
        return "letter";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> letter = Map.of(
                "direction", "INCOMING", "day", fixture.today, "party", "Alcaldía", "subject", "Invitación al foro");
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/letters", letter)
                        .path("id")
                        .asString(),
                Map.of(
                        "subject",
                        "Solicitud de aval",
                        "files",
                        List.of(fixture.bean(CreationFixture.class).upload(fixture.stage))),
                id -> "/letters/" + id,
                "Invitación al foro",
                "Solicitud de aval");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/letters");
    }
}
