package org.hito.results.base;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The result of reading an extract, ready to be stored. */
record CountedExtract(
        ClusterScope scope,
        LocalDate asOf,
        String source,
        int ciiuRevision,
        @Nullable String activeStatuses,
        FirmCounter.Count count,
        long participating) {}
