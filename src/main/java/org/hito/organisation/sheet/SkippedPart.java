package org.hito.organisation.sheet;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Optional;
import org.hito.spreadsheet.table.IgnoredPart;

/**
 * A row or sheet that an import ignored, such as a title or a total, as the REST API lists it.
 *
 * @param kind the nearest of the three values that the API's published enum has
 * @param reason the exact kind, which is also the code of its warning
 */
@Schema(name = "LeftOut")
public record SkippedPart(Kind kind, int line, String words, String reason) {

    public enum Kind {
        TITLE,
        TOTAL,
        SHEET
    }

    /** Empty for a part that was read, such as a hidden row. */
    public static Optional<SkippedPart> of(IgnoredPart part) {
        Optional<Kind> kind =
                switch (part.kind()) {
                    case TITLE, REPEATED_HEADING -> Optional.of(Kind.TITLE);
                    case TOTAL, FOOTNOTE -> Optional.of(Kind.TOTAL);
                    case SHEET, OTHER_TABLE, HIDDEN_SHEET -> Optional.of(Kind.SHEET);
                    default -> Optional.empty();
                };
        return kind.map(
                it -> new SkippedPart(it, part.line(), part.words(), part.kind().name()));
    }
}
