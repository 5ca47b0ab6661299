package org.hito.results.importing;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.text.Verbatim;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Records the measurements in the valid lines of a text, and returns the other lines so that they can be corrected. */
@CommandRoute(
        name = RecordMeasurementLines.NAME,
        summary = "Record the valid lines of measurements and return the others",
        page = "/initiatives/{id}/results/lines/right",
        api = "POST /api/initiatives/{id}/measurements/right",
        query = {"decimal", "dateOrder", "periodKind", "indicator", "series", "valueColumn", "answer"},
        operation = "lines_right",
        customPage = true)
public class RecordValidMeasurementLines
        implements InputCommand<
                MeasurementTextImport,
                RecordValidMeasurementLines.RecordValidLinesRequest,
                RecordValidMeasurementLines.PartialImportResult> {

    /** @param others unknown keys */
    @Schema(name = "SentText")
    public record RecordValidLinesRequest(
            @Verbatim @Nullable String text,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    /**
     * @param left the invalid lines below their headings; empty if all lines were recorded
     * @param batch the id with which the import is annulled; absent if nothing was recorded
     */
    @Schema(name = "TakenIn")
    public record PartialImportResult(
            int recorded,
            String left,
            List<ImportWarning> warnings,

            @JsonProperty("import") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID batch) {}

    private final MeasurementImporter importer;
    private final MeasurementWriter writer;
    private final SheetReader reader;
    private final TeamAccess access;
    private final MessageSource texts;

    RecordValidMeasurementLines(
            MeasurementImporter importer,
            MeasurementWriter writer,
            SheetReader reader,
            TeamAccess access,
            MessageSource texts) {
        this.importer = importer;
        this.writer = writer;
        this.reader = reader;
        this.access = access;
        this.texts = texts;
    }

    @Override
    public Permission permission(MeasurementTextImport subject) {
        return access.permission(subject.initiative());
    }

    @Override
    public PartialImportResult execute(MeasurementTextImport subject, RecordValidLinesRequest input, InputCheck check) {
        check.validate();
        String text = Objects.requireNonNullElse(input.text(), "");
        MeasurementPreview preview = importer.readText(subject.initiative().id(), text, subject.answers());
        Set<Integer> invalidRows =
                preview.invalid().stream().map(SheetValue::row).collect(Collectors.toSet());
        List<CheckedValue> ready = preview.ready().stream()
                .filter(it -> !invalidRows.contains(it.read().row()))
                .toList();
        UUID batch = writer.write(subject, input.text(), ready);
        return new PartialImportResult(
                ready.size(),
                invalidRows.isEmpty() ? "" : remainder(text, preview, invalidRows),
                preview.warnings(texts),
                batch);
    }

    /** The lines as they were sent, unless they would mean something else without the other lines. */
    private String remainder(String text, MeasurementPreview preview, Set<Integer> rows) {
        List<SheetValue> values =
                preview.all().stream().filter(it -> rows.contains(it.row())).toList();
        List<String> lines = text.lines().toList();
        String asSent = Stream.concat(
                        preview.mapping().sheet().sheet().headingRows().stream().map(Sheet.Line::number),
                        rows.stream().sorted())
                .map(it -> lines.get(it - 1))
                .collect(Collectors.joining("\n"));
        MeasurementText rewritten = new MeasurementText(preview.mapping(), texts);
        // A quoted cell can span lines, so that rows are no longer lines.
        return !text.contains("\"") && rewritten.isEquivalent(reader.paste(asSent), values)
                ? asSent
                : rewritten.of(values);
    }
}
