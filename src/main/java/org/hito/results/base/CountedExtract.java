package org.hito.results.base;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The firm counts from an uploaded mercantile register extract, with its date and source, ready to be stored. */
record CountedExtract(
        ClusterScope scope,
        LocalDate asOf,
        String source,
        int ciiuRevision,
        @Nullable String activeStatuses,
        FirmCounter.Count count,
        long participating) {}
