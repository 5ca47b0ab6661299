package org.hito.firms.need;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's response to a firm's need.
 *
 * @param about the id of the service, project or firm event; null if the need is declined
 * @param name the name of that service, project or event
 * @param words the message to the firm
 * @param askOn the date from which the firm is asked about the outcome; null if the need is declined
 * @param outcome the outcome that the firm reported
 */
@Schema(name = "AnswerToNeed")
public record NeedAnswer(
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
