package org.hito.results.measurement;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/** Records the valid lines of a spreadsheet, and returns the others so that they can be corrected. */
@CommandRoute(
        name = RecordLines.NAME,
        summary = "Record the valid lines of measurements and return the others",
        page = "/initiatives/{id}/results/lines/right",
        api = "POST /api/initiatives/{id}/measurements/right",
        operation = "lines_right",
        customPage = true)
public class RecordValidLines implements InputCommand<Initiative, RecordValidLines.SentText, RecordValidLines.TakenIn> {

    /** @param others unknown keys */
    public record SentText(
            @Nullable String text, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    /** @param left the invalid lines below their headings; empty if all lines were recorded */
    public record TakenIn(int recorded, String left) {}

    private final RecordLines lines;

    RecordValidLines(RecordLines lines) {
        this.lines = lines;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return lines.permission(initiative);
    }

    @Override
    public TakenIn execute(Initiative initiative, SentText input, InputCheck check) {
        check.validate();
        return lines.recordValid(initiative.id(), input.text());
    }
}
