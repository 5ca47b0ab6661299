package org.hito.assurance.integrity.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.hito.assurance.integrity.web.AuditDifferences.PartialNote;
import org.hito.audit.RecordCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a long list says about the last full check. */
class PartialNoteTest {

    @Test
    void saysThatNoFullCheckHasRun() {
        assertThat(PartialNote.of(null, false)).isEqualTo(new PartialNote("never", null));
    }

    @ParameterizedTest
    @CsvSource({"false, false, clean", "false, true, outdated", "true, true, differences", "true, false, differences"})
    void isCleanOnlyIfNoDifferenceIsKnown(boolean found, boolean known, String result) {
        assertThat(PartialNote.of(new RecordCheck.FullCheck(Instant.EPOCH, found), known))
                .isEqualTo(new PartialNote(result, Instant.EPOCH));
    }
}
