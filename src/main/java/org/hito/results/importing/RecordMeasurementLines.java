package org.hito.results.importing;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputChecks;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.text.Verbatim;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Records the measurements in a text: all of them, or none if one is invalid. */
@CommandRoute(
        name = RecordMeasurementLines.NAME,
        summary = "Record several measurements, or none if one is invalid",
        page = "/initiatives/{id}/results/lines",
        api = "POST /api/initiatives/{id}/measurements",
        query = {"decimal", "dateOrder", "periodKind", "indicator", "series", "valueColumn", "answer"},
        operation = "indicator_lines",
        customPage = true)
public class RecordMeasurementLines
        implements InputCommand<
                MeasurementTextImport, RecordMeasurementLines.RecordLinesRequest, RecordMeasurementLines.Recorded> {
    static final String NAME = "record-lines";

    /**
     * @param text a line for each value: indicator, day, value and source, separated by tabs or semicolons
     * @param others unknown keys
     */
    @Schema(name = "SentLines")
    public record RecordLinesRequest(
            @Verbatim @Nullable String text,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    /**
     * @param recorded does not count values that were already stored or that the text repeats
     * @param batch the id with which the import is annulled; absent if nothing was recorded
     */
    public record Recorded(
            int recorded,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<ImportWarning> warnings,

            @JsonProperty("import") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID batch) {}

    private final MeasurementImporter importer;
    private final MeasurementWriter writer;
    private final TeamAccess access;
    private final InputChecks checks;
    private final MessageSource texts;

    RecordMeasurementLines(
            MeasurementImporter importer,
            MeasurementWriter writer,
            TeamAccess access,
            InputChecks checks,
            MessageSource texts) {
        this.importer = importer;
        this.writer = writer;
        this.access = access;
        this.checks = checks;
        this.texts = texts;
    }

    @Override
    public Permission permission(MeasurementTextImport subject) {
        return access.permission(subject.initiative());
    }

    @Override
    public Recorded execute(MeasurementTextImport subject, RecordLinesRequest input, InputCheck check) {
        check.validate();
        MeasurementPreview preview = importer.readText(subject.initiative().id(), input.text(), subject.answers());
        checks.reject(
                NAME,
                preview.values().stream()
                        .flatMap(RecordMeasurementLines::errorsByLine)
                        .distinct()
                        .toList());
        List<CheckedValue> ready = preview.ready();
        UUID batch = writer.write(subject, input.text(), ready);
        return new Recorded(ready.size(), preview.warnings(texts), batch);
    }

    private static Stream<FieldError> errorsByLine(CheckedValue value) {
        return value.errors().stream()
                .map(it -> new FieldError(
                        "lines[%d].%s".formatted(value.read().row() - 1, it.field()), it.code(), it.args()));
    }
}
