package org.hito.council.minutes.pdf;

import org.hito.council.minutes.MinutesText;

/** A PDF of minutes, of their annex or of an extract. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record MinutesFile(String name, byte[] content) {

    static MinutesFile of(MinutesText text, byte[] content) {
        return new MinutesFile(
                (text.title() + " - " + text.body()).replaceAll("[\\p{Cntrl}/\\\\]", " ") + ".pdf", content);
    }
}
