package org.hito.operation.correspondence;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;

/** Test data for correcting and annulling records: a letter entered with the wrong subject. */
class LetterSample implements RecordSample {

    @Override
    public String type() {
        return "letter";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> letter = Map.of(
                "direction", "INCOMING", "day", scene.today, "party", "Alcaldía", "subject", "Invitación al foro");
        return new Mistake(
                () -> scene.submit(201, scene.path() + "/letters", letter)
                        .path("id")
                        .asString(),
                Map.of(
                        "subject",
                        "Solicitud de aval",
                        "files",
                        List.of(scene.bean(CreationScene.class).upload(scene.stage))),
                id -> "/letters/" + id,
                "Invitación al foro",
                "Solicitud de aval");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/letters");
    }
}
