package org.hito.organisation.sheet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.spreadsheet.table.LeftOut;
import org.jspecify.annotations.Nullable;

/**
 * A file that somebody brought.
 *
 * @param sha256 of the file, hex
 * @param file the file itself, as long as it is kept
 * @param columns as they were understood; none in files of earlier versions
 * @param unused headings of the file that say nothing to us
 * @param kind of all lines, where no column told it
 * @param left parts of the file that were not read
 * @param lines all that are not empty, without the header
 * @param good those that can be imported; {@code similar} of them have nearly the name of another
 * @param unchanged lines that say what the register says already
 * @param corrections lines that say something else of a registered organisation than the register
 * @param digits good lines whose tax id came without its check digit, which was worked out
 * @param imported how many were, once it is confirmed
 */
public record ActorImport(
        UUID id,
        String fileName,
        String sha256,
        Instant at,
        Status status,
        @Nullable UUID file,
        List<TakenColumn> columns,
        List<String> unused,
        @Nullable ActorKind kind,
        List<LeftOut> left,
        int lines,
        int good,
        int unchanged,
        int corrections,
        int similar,
        int digits,
        @Nullable Integer imported) {

    public enum Status {
        PREVIEWED,
        CONFIRMED
    }

    public int bad() {
        return lines - good - unchanged;
    }

    /** The field of a cell, whichever of several words in it. */
    static String whole(String field) {
        return field.replaceFirst("\\[.*", "");
    }

    /** What the file calls the column of a field. */
    public Optional<String> heading(String field) {
        String whole = whole(field);
        return columns.stream()
                .filter(it -> it.column() != null && it.column().field().equals(whole))
                .map(TakenColumn::heading)
                .filter(it -> !it.isEmpty())
                .findFirst();
    }

    public boolean open() {
        return status == Status.PREVIEWED;
    }
}
