package org.hito.organisation.sheet.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.ApiView;
import org.hito.form.FieldError;
import org.hito.organisation.enrolment.Eligibility;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.sheet.EnrolmentChoice;
import org.hito.organisation.sheet.ImportDetails;
import org.hito.organisation.sheet.ImportEnrolment;
import org.hito.organisation.sheet.ImportLine;
import org.hito.organisation.sheet.OrganisationImport;
import org.hito.organisation.sheet.OrganisationImportLoader;
import org.hito.organisation.sheet.TakenColumn;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.table.IgnoredPart;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the JSON for an uploaded file of organisations, with messages in the user's language. */
@Component
class ImportJson implements ApiView<OrganisationImport, ImportJson.Read> {

    /**
     * @param heading as written in the file
     * @param column what it holds, such as NAME, TAX_ID, MAIN_ACTIVITY or CONTACT_MAIL; null if it is not used
     */
    @Schema(name = "TakenColumn")
    record ColumnJson(String heading, @Nullable String column) {

        static ColumnJson of(TakenColumn it) {
            return new ColumnJson(
                    it.heading(), Objects.toString(it.column() == null ? it.detail() : it.column(), null));
        }
    }

    /**
     * @param status PREVIEWED until the valid rows are registered, then CONFIRMED
     * @param columns the file's columns from left to right, with the field that each was mapped to; empty for files uploaded
     *     to earlier versions
     * @param unused headings that were not recognised
     * @param kind the kind of all rows, if the file has no column for it
     * @param left rows and sheets that were skipped: titles above the headings, totals, other sheets
     * @param lines the number of rows without the header and empty rows; {@code good} of them can be imported
     * @param corrections invalid rows whose data differ from a registered organisation
     * @param similar valid rows with nearly the same name as a registered organisation or another row
     * @param digits valid rows whose tax id had no check digit, which was calculated
     * @param imported how many rows were registered, or null
     * @param problems the first 200 invalid rows in file order; {@code next} is the cursor for the rest
     * @param problemGroups each error once, with its count and rows; only on the first page
     * @param warnings every assumption, and everything in the file that was not used
     * @param enrolment the initiative that the organisations join, or null
     * @param verdicts the result of the eligibility rules for each organisation, until the import is confirmed
     * @param activityCodes the organisations to which the file gives codes, until the import is confirmed
     * @param replacedCodes the first 200 stored codes that will be replaced; {@code /replaced-codes} lists all
     * @param contacts the people who become contacts if the confirmation states their consent
     * @param contactsOutside the people who do not, because their organisation is in none of your initiatives
     * @param batch annuls the latest confirmation or correction at {@code /api/records/import/<id>/annul}
     */
    record Read(
            UUID id,
            String file,
            String sha256,
            OffsetDateTime at,
            OrganisationImport.Status status,
            List<ColumnJson> columns,
            List<String> unused,
            @Nullable ActorKind kind,
            List<IgnoredPart> left,
            int lines,
            int good,
            int bad,
            int unchanged,
            int corrections,
            int similar,
            int digits,
            @Nullable Integer imported,
            List<Line> problems,
            @Nullable String next,
            List<ProblemGroup> problemGroups,
            List<ImportWarning> warnings,
            @Nullable EnrolmentChoice enrolment,
            List<Verdict> verdicts,
            int activityCodes,
            List<ImportDetails.ReplacedCodes> replacedCodes,
            List<ImportDetails.ContactRow> contacts,
            int contactsOutside,
            @JsonProperty("import") @Nullable UUID batch) {}

    /**
     * @param standing the status that it will have in the initiative
     * @param settled whether it has that status already, by an admission or a decision that the import does not change
     */
    @Schema(name = "ImportVerdict")
    public record Verdict(int line, String name, EnrolmentStatus standing, List<Reason> reasons, boolean settled) {}

    @Schema(name = "ImportVerdictReason")
    public record Reason(String code, String text) {}

    /** @param line the row number in the spreadsheet; the header is row 1 */
    record Line(
            int line,
            @Nullable String name,
            List<Error> errors,
            @Nullable String similar) {}

    /**
     * @param message how to fix the error
     * @param heading the heading of the column in the file, if it has one
     */
    @Schema(name = "ImportError")
    public record Error(
            String field,
            String code,
            String message,
            @Nullable String heading) {}

    private static final int MAX_VARIANTS = 3;

    private final MessageSource messages;
    private final CommunityCalendar calendar;
    private final OrganisationImportLoader imports;
    private final ImportEnrolment enrolment;
    private final ImportDetails details;

    ImportJson(
            MessageSource messages,
            CommunityCalendar calendar,
            OrganisationImportLoader imports,
            ImportEnrolment enrolment,
            ImportDetails details) {
        this.messages = messages;
        this.calendar = calendar;
        this.imports = imports;
        this.enrolment = enrolment;
        this.details = details;
    }

    @Override
    public Read view(OrganisationImport file) {
        return of(file, null, PageLimit.MAX);
    }

    Read of(OrganisationImport it, @Nullable String after, int limit) {
        PageOf<ImportLine> wrong = imports.wrong(it, after, limit);
        List<ImportEnrolment.Candidate> candidates = enrolment.candidates(it);
        ImportDetails.Summary summary = details.summary(it, candidates);
        return new Read(
                it.id(),
                it.fileName(),
                it.sha256(),
                calendar.at(it.at()),
                it.status(),
                it.columns().stream().map(ColumnJson::of).toList(),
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
                wrong.next(),
                after == null ? problemGroups(it) : List.of(),
                it.understood().warnings(messages),
                it.enrolment(),
                verdicts(candidates),
                summary.codes(),
                details.replacedCodes(it, null, PageLimit.MAX).items(),
                summary.contacts(),
                summary.contactsOutside(),
                it.batch());
    }

    List<Verdict> verdicts(List<ImportEnrolment.Candidate> candidates) {
        return candidates.stream()
                .map(it -> new Verdict(
                        it.line(),
                        it.completed().name(),
                        it.verdict().standing(),
                        it.verdict().reasons().stream()
                                .map(code -> new Reason(
                                        code,
                                        Message.of(Eligibility.messageKey(code)).in(messages)))
                                .toList(),
                        it.verdict().settled()))
                .toList();
    }

    /** A conflict names its other row or organisation. Many conflicts of a kind share a general message instead. */
    List<ProblemGroup> problemGroups(OrganisationImport read) {
        List<ImportLine> lines = read.bad() == read.corrections() ? List.of() : imports.linesToFix(read);
        Map<String, List<FieldError>> variants = lines.stream()
                .flatMap(it -> it.errors().stream())
                .distinct()
                .collect(Collectors.groupingBy(FieldError::messageKey));
        Locale locale = LocaleContextHolder.getLocale();
        Map<FieldError, String> texts = new HashMap<>();
        variants.forEach((key, errors) -> {
            String general =
                    errors.size() > MAX_VARIANTS ? messages.getMessage(key + ".many", null, null, locale) : null;
            errors.forEach(it -> texts.put(it, general == null ? it.message(messages, locale) : general));
        });
        return ProblemGroup.of(lines.stream()
                .flatMap(line -> line.errors().stream()
                        .map(it -> new ProblemGroup.Occurrence(
                                line.number(),
                                read.label(it.field()).in(messages),
                                Objects.requireNonNull(texts.get(it)),
                                Objects.requireNonNullElse(line.name(), "")))
                        .distinct()));
    }

    Line line(OrganisationImport read, ImportLine it) {
        return new Line(
                it.number(),
                it.name(),
                it.errors().stream().map(error -> error(read, error)).toList(),
                it.similar());
    }

    private Error error(OrganisationImport read, FieldError it) {
        return new Error(
                it.field(),
                it.code(),
                it.message(messages, LocaleContextHolder.getLocale()),
                read.heading(it.field()).orElse(null));
    }
}
