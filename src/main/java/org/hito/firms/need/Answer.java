package org.hito.firms.need;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an initiative does about a need.
 *
 * @param about id of the service, project or encounter, null where nothing is done
 * @param name of that
 * @param words as the firm is told
 * @param askOn from when on the firm is asked what it brought, null where nothing is done
 * @param outcome what the firm said it brought
 */
@Schema(name = "AnswerToNeed")
public record Answer(
        UUID id,
        AnswerKind kind,
        @Nullable UUID about,
        @Nullable String name,
        String words,
        @Nullable LocalDate askOn,
        UUID person,
        Instant at,
        @Nullable Outcome outcome) {

    /** @param gained income or savings, in Colombian pesos */
    public record Outcome(BigDecimal gained, Contentment content, Instant at) {}
}
