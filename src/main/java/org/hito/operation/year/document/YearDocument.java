package org.hito.operation.year.document;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * An unchangeable copy of an annual plan or report, as it was submitted to a council.
 *
 * @param number within the year, from 1
 * @param item the council's matter, or null
 * @param request the advisers' consultation, or null
 * @param content a {@link YearView} as canonical JSON
 */
@Schema(name = "YearPaper")
public record YearDocument(
        UUID id,
        UUID year,
        Kind kind,
        int number,
        @Nullable UUID item,
        @Nullable UUID request,
        String content,
        String sha256,
        Instant at) {

    public enum Kind {
        PLAN,
        REPORT
    }

    public boolean intact() {
        return DigestUtils.sha256Hex(content).equals(sha256);
    }
}
