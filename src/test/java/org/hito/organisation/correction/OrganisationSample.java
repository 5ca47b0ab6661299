package org.hito.organisation.correction;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;

/** Test data for correcting and annulling records: an organisation entered with the wrong name. */
class OrganisationSample implements RecordSample {

    @Override
    public String type() {
        return "organisation";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> organisation = Map.of("name", "Fundación Ensayo", "kind", "ACADEMIA");
        return new Mistake(
                () -> fixture.submit(201, "/api/actors", organisation)
                        .path("id")
                        .asString(),
                Map.of("name", "Fundación Verdadera"),
                id -> "/actors/" + id,
                "Fundación Ensayo",
                "Fundación Verdadera");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of("/api/actors");
    }

    /** Every director maintains the register of organisations. */
    @Override
    public UUID stranger(MoneyFixture fixture) {
        return fixture.bean(CreationFixture.class).person("admin", "ADMINISTRATOR");
    }

    @Override
    public int strangerStatus() {
        return 403;
    }
}
