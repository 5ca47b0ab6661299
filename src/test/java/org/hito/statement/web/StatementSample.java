package org.hito.statement.web;

import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;
import tools.jackson.databind.JsonNode;

/**
 * Test data for {@code EveryRecordTypeTest}, which annuls each type of record: a statement that was issued to a funder
 * too early.
 */
class StatementSample implements RecordSample {

    @Override
    public String type() {
        return "statement";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        JsonNode funder = fixture.organisation("ACADEMIA");
        fixture.pledge(9_000, "contributor", funder.path("name").asString());
        String path = "/api/actors/" + funder.path("id").asString() + "/statements";
        return new Mistake(
                () -> fixture.post(201, path, Map.of()).path("id").asString(), Map.of(), null, "estado", "cuenta");
    }
}
