package org.hito.operation.year.document;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.workflow.migration.StepWaiver;
import org.hito.workflow.migration.StepWaivers;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Builds the lines that show the council which process steps were waived since the last submission. They are appended to the
 * next annual plan or report, because an operating initiative submits no other document that would list them.
 */
@Component
public class WaivedStepsNote {

    static final String LINE = "migration.waiver-line";

    private final StepWaivers waivers;
    private final YearSubmissionTexts text;
    private final JdbcClient jdbc;

    WaivedStepsNote(StepWaivers waivers, YearSubmissionTexts text, JdbcClient jdbc) {
        this.waivers = waivers;
        this.text = text;
        this.jdbc = jdbc;
    }

    /** The lines to append to the text of the item. */
    public String lines(UUID initiative) {
        List<StepWaiver> all = waivers.of(initiative);
        if (all.isEmpty()) {
            return "";
        }
        Instant reported = jdbc.sql(
                        "SELECT max(submitted_at) FROM council_item_view WHERE initiative = ? AND kind IN ('MILESTONE', 'YEAR')")
                .param(initiative)
                .query(Timestamp.class)
                .optional()
                .map(Timestamp::toInstant)
                .orElse(Instant.MIN);
        return all.stream()
                .filter(it -> !it.at().isBefore(reported))
                .map(it -> "\n" + text.message(LINE, it.step(), it.grounds()))
                .collect(Collectors.joining());
    }
}
