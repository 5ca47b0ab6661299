package org.hito.results.base;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.colombia.TaxIdColumn;

/** The columns of a mercantile register extract that are needed to count a cluster's firms. */
enum ExtractColumn {
    NIT,
    /** The number of an identity document. The open data has some tax ids only here. */
    IDENTIFICATION,
    STATUS,
    ACTIVITY,
    CHAMBER,
    RENEWED;

    private static final Pattern YEAR = Pattern.compile("((?:19|2[.,]?0)[0-9]{2})(?:[.,]0)?");

    /** The field that a column with this heading can supply. */
    ExtractColumn field() {
        return this == IDENTIFICATION ? NIT : this;
    }

    /** The value of a cell without its formatting; empty if the cell has no such value. */
    Optional<String> value(String cell) {
        return switch (this) {
            case NIT, IDENTIFICATION ->
                TaxIdColumn.read(cell, false).map(it -> it.taxId().digits());
            case ACTIVITY -> ActivityCodes.classOf(cell);
            case RENEWED ->
                Optional.of(YEAR.matcher(cell))
                        .filter(Matcher::matches)
                        .map(it -> it.group(1).replace(".", "").replace(",", ""));
            case STATUS, CHAMBER -> Optional.of(cell).filter(it -> !it.isEmpty());
        };
    }
}
