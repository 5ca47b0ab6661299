package org.hito.operation.correspondence;

import java.time.LocalDate;
import java.util.List;
import org.hito.operation.correspondence.FiledLetter.LetterDirection;
import org.jspecify.annotations.Nullable;

/** The answers of the forms that file and correct a letter. Only the second has {@code annulled}. */
record LetterForm(
        LetterDirection direction,
        @Nullable String number,
        LocalDate day,
        String party,
        String subject,
        @Nullable List<String> files,
        @Nullable Boolean annulled) {}
