package org.hito.document;

import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;

/** Test data for the generic annulment test: a file that was uploaded by mistake. */
class DocumentSample implements RecordSample {

    @Override
    public String type() {
        return "document";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        return new Mistake(
                () -> scene.bean(CreationScene.class).upload(scene.stage), Map.of(), null, "evidencia", "archivo");
    }
}
