package org.hito.results.importing.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.command.NotACommand;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.InvalidData;
import org.hito.results.importing.CheckedValue;
import org.hito.results.importing.MeasurementImporter;
import org.hito.results.importing.MeasurementPreview;
import org.hito.results.importing.MeasurementSchema;
import org.hito.results.importing.MeasurementText;
import org.hito.results.importing.RecordValidMeasurementLines;
import org.hito.results.importing.SheetValue;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.context.MessageSource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The REST endpoints that preview the measurements in an uploaded file or a text. Nothing is stored. */
@RestController
@RequestMapping("/api/initiatives/{id}/measurements")
class MeasurementImportApi {
    private final MeasurementImporter importer;
    private final MessageSource messages;

    MeasurementImportApi(MeasurementImporter importer, MessageSource messages) {
        this.importer = importer;
        this.messages = messages;
    }

    /** The parameters that only the measurement import has. */
    record Choices(
            @Parameter(
                    description = "The id or name of the indicator, for a series without a name or with another name")
            @Nullable
            String indicator,

            @Parameter(description = "The name of the series to read, of several with unknown names") @Nullable
            String series,

            @Parameter(description = "The heading or letter of the column that holds the values") @Nullable
            String valueColumn) {

        Answers with(ImportOptions options) {
            return options.toAnswers()
                    .with(MeasurementSchema.INDICATOR_ANSWER, indicator)
                    .with(MeasurementSchema.SERIES_ANSWER, series)
                    .with(MeasurementSchema.VALUE_COLUMN_ANSWER, valueColumn);
        }
    }

    /**
     * A value as it was understood; what was not is null.
     *
     * @param line in the returned text, from 1
     * @param firm its name, where the value is that of one firm
     * @param row in what was sent, from 1
     * @param column the letter of the column that the value was read from
     * @param heading of that column
     */
    record LineJson(
            int line,
            @Nullable UUID indicator,
            @Nullable String firm,
            @Nullable LocalDate on,
            @Nullable BigDecimal value,
            @Nullable String source,
            @Nullable BigDecimal replaces,
            List<InvalidData.Error> errors,
            int row,
            @Nullable String column,
            @Nullable String heading,
            CheckedValue.Outcome outcome,
            boolean rounded,
            boolean outlier) {}

    /**
     * @param text records exactly these lines, without any parameter
     * @param sheets of the workbook that were not read
     */
    @Schema(name = "LookedAt")
    record LinesPreview(String text, List<String> sheets, List<LineJson> lines, List<ImportWarning> warnings) {}

    @PostMapping(path = "/file", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(operationId = "lines_file", summary = "Preview the measurements in a spreadsheet")
    LinesPreview file(
            @PathVariable String id,
            @RequestParam MultipartFile file,
            @ParameterObject @ModelAttribute ImportOptions options,
            @ParameterObject @ModelAttribute Choices choices,
            Locale locale) {
        return rewritten(importer.readFile(Ids.ofInitiative(id), UploadedFile.of(file), choices.with(options)), locale);
    }

    /** Rejects a request without a file, after the permission check. */
    @Hidden
    @PostMapping("/file")
    @NotACommand(NotACommand.Reason.UPLOAD)
    void nothing(@PathVariable String id) {
        importer.authorisedSchema(Ids.ofInitiative(id));
        throw new BadInput("problem.file-empty");
    }

    @PostMapping("/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    @Operation(operationId = "lines_look", summary = "Preview the measurements in pasted text")
    LinesPreview look(
            @PathVariable String id,
            @RequestBody RecordValidMeasurementLines.RecordValidLinesRequest sent,
            @ParameterObject @ModelAttribute ImportOptions options,
            @ParameterObject @ModelAttribute Choices choices,
            Locale locale) {
        String text = Objects.requireNonNullElse(sent.text(), "");
        Answers answers = choices.with(options);
        MeasurementPreview preview = importer.readText(Ids.ofInitiative(id), text, answers);
        return answers.equals(Answers.NONE)
                ? json(
                        preview,
                        new MeasurementText.Numbered(
                                text,
                                preview.all().stream().map(SheetValue::row).toList()),
                        locale)
                : rewritten(preview, locale);
    }

    private LinesPreview rewritten(MeasurementPreview preview, Locale locale) {
        return json(preview, new MeasurementText(preview.mapping(), messages).aligned(preview.values()), locale);
    }

    private LinesPreview json(MeasurementPreview preview, MeasurementText.Numbered text, Locale locale) {
        Sheet sheet = preview.mapping().sheet().sheet();
        return new LinesPreview(
                text.text(),
                sheet.left().stream()
                        .filter(it -> it.kind() == IgnoredPart.Kind.SHEET)
                        .map(IgnoredPart::words)
                        .toList(),
                IntStream.range(0, text.lines().size())
                        .mapToObj(it ->
                                line(text.lines().get(it), preview.values().get(it), sheet, locale))
                        .toList(),
                preview.warnings(messages));
    }

    private LineJson line(int number, CheckedValue value, Sheet sheet, Locale locale) {
        RecordMeasurementForm form = value.form();
        SheetValue read = value.read();
        Integer column = read.cell().column();
        return new LineJson(
                number,
                read.indicator() == null ? null : read.indicator().id(),
                value.firm() == null ? null : value.firm().name(),
                form == null ? null : form.day(),
                form == null ? null : form.value(),
                form == null ? null : form.source(),
                value.replaced(),
                value.errors().stream()
                        .map(it -> new InvalidData.Error(it.field(), it.code(), it.message(messages, locale)))
                        .toList(),
                read.row(),
                column == null ? null : Sheet.letter(column),
                column == null ? null : sheet.header().get(column),
                value.outcome(),
                read.amount().rounded(),
                value.outlier());
    }
}
