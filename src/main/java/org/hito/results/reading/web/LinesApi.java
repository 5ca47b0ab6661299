package org.hito.results.reading.web;

import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.document.UploadDocument;
import org.hito.platform.Ids;
import org.hito.platform.InvalidData;
import org.hito.results.measurement.ReadLine;
import org.hito.results.measurement.RecordLines;
import org.hito.results.measurement.RecordValidLines.SentText;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** Measurements of a spreadsheet, looked at before they are recorded. */
@RestController
@RequestMapping("/api/initiatives/{id}/measurements")
class LinesApi {

    private final RecordLines record;
    private final MessageSource messages;

    LinesApi(RecordLines record, MessageSource messages) {
        this.record = record;
        this.messages = messages;
    }

    /**
     * A value as it was understood; what was not is null.
     *
     * @param line in the text, from 1
     * @param indicator id
     * @param firm its name, where the value is that of one firm
     */
    record LineJson(
            int line,
            @Nullable UUID indicator,
            @Nullable String firm,
            @Nullable LocalDate on,
            @Nullable BigDecimal value,
            @Nullable String source,
            @Nullable BigDecimal replaces,
            List<InvalidData.Error> errors) {}

    /**
     * @param text to be recorded as it is, or mended before
     * @param sheets of the workbook that were not read
     */
    record LookedAt(String text, List<String> sheets, List<LineJson> lines) {}

    /** Reads a CSV or XLSX file as text and says what is wrong in it; nothing is recorded. */
    @PostMapping(path = "/file", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    LookedAt file(@PathVariable String id, @RequestParam MultipartFile file, Locale locale) throws IOException {
        UUID initiative = Ids.ofInitiative(id);
        RecordLines.Brought brought = record.bring(
                initiative,
                UploadDocument.safe(Objects.requireNonNullElse(file.getOriginalFilename(), "")),
                file.getBytes());
        return new LookedAt(brought.text(), brought.sheets(), lines(initiative, brought.text(), locale));
    }

    /** Whoever sends anything else is told so, if there is an initiative to tell of. */
    @Hidden
    @PostMapping("/file")
    @NotACommand(NotACommand.Reason.UPLOAD)
    void nothing(@PathVariable String id) {
        record.bring(Ids.ofInitiative(id), "", new byte[0]);
    }

    /** What the same text would record; changes nothing. */
    @PostMapping("/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    LookedAt look(@PathVariable String id, @RequestBody SentText sent, Locale locale) {
        return new LookedAt(
                Objects.requireNonNullElse(sent.text(), ""),
                List.of(),
                lines(Ids.ofInitiative(id), sent.text(), locale));
    }

    private List<LineJson> lines(UUID initiative, @Nullable String text, Locale locale) {
        return record.look(initiative, text).stream()
                .map(it -> json(it, locale))
                .toList();
    }

    private LineJson json(ReadLine it, Locale locale) {
        var form = it.form();
        return new LineJson(
                it.number(),
                it.indicator() == null ? null : it.indicator().id(),
                it.firm() == null ? null : it.firm().name(),
                form == null ? null : form.day(),
                form == null ? null : form.value(),
                form == null ? null : form.source(),
                it.replaced(),
                it.errors().stream()
                        .map(error ->
                                new InvalidData.Error(error.field(), error.code(), error.message(messages, locale)))
                        .toList());
    }
}
