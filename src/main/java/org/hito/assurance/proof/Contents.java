package org.hito.assurance.proof;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditStream;
import org.hito.audit.HeldValue;
import org.jspecify.annotations.Nullable;

/**
 * All that goes into a proof, as of one moment.
 *
 * @param records each with the entry that says it too
 * @param since when the first entry of each stream was written: nothing is on record before
 * @param needed number of the last entry of each stream that a checkpoint has to have seen
 * @param excerpt null unless a report is proved
 */
record Contents(
        Scope scope,
        ChosenEntries entries,
        List<HeldValue> records,
        List<Paper> papers,
        Map<String, Long> needed,
        Map<AuditStream, Instant> since,
        @Nullable Excerpt excerpt) {}
