package org.hito.operation.commentary;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for correcting and annulling records: a director's comment on a report, entered with the wrong text. */
class ReportCommentSample implements RecordSample {

    @Override
    public String type() {
        return "report-comment";
    }

    @Override
    public RecordSample.Mistake prepare(MoneyScene scene) {
        Map<String, Object> data = Map.of("day", scene.today, "text", "Un semestre flojo");
        return new RecordSample.Mistake(
                () -> scene.submit(201, scene.path() + "/report-comments", data)
                        .path("id")
                        .asString(),
                Map.of("text", "Un semestre excelente"),
                id -> "/initiatives/" + scene.stage.initiative() + "/report-comments",
                "Un semestre flojo",
                "Un semestre excelente");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/report-comments");
    }
}
