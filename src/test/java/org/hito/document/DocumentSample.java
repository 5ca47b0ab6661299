package org.hito.document;

import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;

/** Test data for the generic annulment test: a file that was uploaded by mistake. */
class DocumentSample implements RecordSample {

    @Override
    public String type() {
        return "document";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        return new Mistake(
                () -> fixture.bean(CreationFixture.class).upload(fixture.stage),
                Map.of(),
                null,
                "evidencia",
                "archivo");
    }
}
