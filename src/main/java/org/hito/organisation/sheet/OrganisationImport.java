package org.hito.organisation.sheet;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.IgnoredPart;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded spreadsheet of organisations.
 *
 * @param sha256 of the file, hex
 * @param file the file itself, while it is stored
 * @param columns how they were mapped; empty for files of earlier versions
 * @param unused the headings that were not recognised
 * @param kind of all lines, if no column gives it
 * @param left parts of the file that were not read
 * @param summary outlives the upload; null in imports of earlier versions
 * @param lines the number of non-empty lines, without the header
 * @param good the lines that can be imported; {@code similar} of them have nearly the name of another organisation
 * @param unchanged the lines that match the directory
 * @param corrections the lines that differ from a registered organisation
 * @param digits the good lines whose missing check digit was calculated
 * @param imported how many were imported, once it is confirmed
 * @param enrolment null if the organisations join no initiative
 * @param batch the confirmed import by which its latest confirmation or correction can be annulled
 */
public record OrganisationImport(
        UUID id,
        String fileName,
        String sha256,
        Instant at,
        Status status,
        @Nullable UUID file,
        List<TakenColumn> columns,
        List<String> unused,
        @Nullable ActorKind kind,
        List<IgnoredPart> left,
        @Nullable MappingSummary summary,
        int lines,
        int good,
        int unchanged,
        int corrections,
        int similar,
        int digits,
        @Nullable Integer imported,
        @Nullable EnrolmentChoice enrolment,
        @Nullable UUID batch) {

    public enum Status {
        PREVIEWED,
        CONFIRMED
    }

    /** The id that the organisation of a new line gets. */
    static UUID newOrganisation(UUID file, int line) {
        return UUID.nameUUIDFromBytes((file + "/" + line).getBytes(StandardCharsets.UTF_8));
    }

    public int bad() {
        return lines - good - unchanged;
    }

    /** The field's name without the index of a value in a multi-valued cell. */
    static String withoutIndex(String field) {
        return field.replaceFirst("\\[.*", "");
    }

    /** The file's heading for a field's column. */
    public Optional<String> heading(String field) {
        String whole = withoutIndex(field);
        return columns.stream()
                .filter(it -> it.column() != null && it.column().field().equals(whole))
                .map(TakenColumn::heading)
                .filter(it -> !it.isEmpty())
                .findFirst();
    }

    /** The heading of a field's column, or the field's own label if it has none. */
    public Message label(String field) {
        return heading(field)
                .map(Message::text)
                .orElseGet(() -> Message.of("actor.import.field." + withoutIndex(field)));
    }

    /** How the file was understood. For an import of an earlier version, this is built from its columns. */
    public MappingSummary understood() {
        if (summary != null) {
            return summary;
        }
        List<MappingSummary.Entry> entries = columns.stream()
                .flatMap(it -> Stream.ofNullable(it.column())
                        .map(column -> new MappingSummary.Entry(Message.text(it.heading()), Message.of(column))))
                .toList();
        List<Remark> remarks = new ArrayList<>(Remark.ofLeftOut(left));
        if (!unused.isEmpty()) {
            remarks.add(
                    Remark.of("UNUSED_COLUMN", Message.of("import.warning.UNUSED_COLUMN", String.join(", ", unused))));
        }
        return new MappingSummary(List.of(new MappingSummary.SheetSummary(fileName, entries)), remarks);
    }

    public boolean open() {
        return status == Status.PREVIEWED;
    }
}
