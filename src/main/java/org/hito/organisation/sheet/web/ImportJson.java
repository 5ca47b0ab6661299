package org.hito.organisation.sheet.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.form.FieldError;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.sheet.ActorImport;
import org.hito.organisation.sheet.ActorImports;
import org.hito.organisation.sheet.ImportLine;
import org.hito.organisation.sheet.TakenColumn;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.spreadsheet.table.LeftOut;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** A file that was read, in the reader's language. */
@Component
class ImportJson implements ApiView<ActorImport, ImportJson.Read> {

    /**
     * @param status PREVIEWED until its good lines come into the register, then CONFIRMED
     * @param columns of the file from the left, with what each was taken for; none in files of earlier versions
     * @param unused headings of the file that say nothing to us
     * @param kind of all lines, where no column told it
     * @param left lines and sheets of the file that were not read: titles above the headings, sums, other sheets
     * @param lines without the header and empty lines; {@code good} of them can be imported
     * @param corrections wrong lines that say something else of a registered organisation than the register
     * @param similar good lines with nearly the name of an organisation of the register or of another line
     * @param digits good lines whose tax id came without its check digit, which was worked out
     * @param imported how many lines came into the register, or null
     * @param problems lines that are wrong, in the order of the file; the first 200, {@code next} is the key of the others
     */
    record Read(
            UUID id,
            String file,
            String sha256,
            OffsetDateTime at,
            ActorImport.Status status,
            List<TakenColumn> columns,
            List<String> unused,
            @Nullable ActorKind kind,
            List<LeftOut> left,
            int lines,
            int good,
            int bad,
            int unchanged,
            int corrections,
            int similar,
            int digits,
            @Nullable Integer imported,
            List<Line> problems,
            @Nullable String next) {}

    /** @param line as a spreadsheet counts, the header is 1 */
    record Line(int line, @Nullable String name, List<Error> errors, @Nullable String similar) {}

    /**
     * @param message how to mend it
     * @param heading of its column in the file, if it has one
     */
    @Schema(name = "ImportError")
    public record Error(String field, String code, String message, @Nullable String heading) {

        /** The column that it is about, whichever of several words in its cell. */
        public String column() {
            return field.replaceFirst("\\[.*", "");
        }
    }

    private final MessageSource messages;
    private final CommunityCalendar calendar;
    private final ActorImports imports;

    ImportJson(MessageSource messages, CommunityCalendar calendar, ActorImports imports) {
        this.messages = messages;
        this.calendar = calendar;
        this.imports = imports;
    }

    @Override
    public Read view(ActorImport file) {
        return of(file, imports.wrong(file, null, PageLimit.MAX));
    }

    Read of(ActorImport it, PageOf<ImportLine> wrong) {
        return new Read(
                it.id(),
                it.fileName(),
                it.sha256(),
                calendar.at(it.at()),
                it.status(),
                it.columns(),
                it.unused(),
                it.kind(),
                it.left(),
                it.lines(),
                it.good(),
                it.bad(),
                it.unchanged(),
                it.corrections(),
                it.similar(),
                it.digits(),
                it.imported(),
                wrong.map(line -> line(it, line)).items(),
                wrong.next());
    }

    Line line(ActorImport read, ImportLine it) {
        return new Line(
                it.number(),
                it.name(),
                it.errors().stream().map(error -> error(read, error)).toList(),
                it.similar());
    }

    private Error error(ActorImport read, FieldError it) {
        return new Error(
                it.field(),
                it.code(),
                it.message(messages, LocaleContextHolder.getLocale()),
                read.heading(it.field()).orElse(null));
    }
}
