package org.hito.results.base;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The details that the user enters when uploading a mercantile register extract.
 *
 * @param asOf the date of the data; today by default
 * @param source the file's name if it is blank
 * @param ciiuRevision by default the one in the heading of the codes, or else 4
 */
public record ExtractDetails(
        @Nullable LocalDate asOf, String source, @Nullable Integer ciiuRevision) {}
