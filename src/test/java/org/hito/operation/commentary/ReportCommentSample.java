package org.hito.operation.commentary;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for correcting and annulling records: a director's comment on a report, entered with the wrong text. */
class ReportCommentSample implements RecordSample {

    @Override
    public String type() {
        return "report-comment";
    }

    @Override
    public RecordSample.Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> data = Map.of("day", fixture.today, "text", "Un semestre flojo");
        return new RecordSample.Mistake(
                () -> fixture.submit(201, fixture.path() + "/report-comments", data)
                        .path("id")
                        .asString(),
                Map.of("text", "Un semestre excelente"),
                id -> "/initiatives/" + fixture.stage.initiative() + "/report-comments",
                "Un semestre flojo",
                "Un semestre excelente");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/report-comments");
    }
}
