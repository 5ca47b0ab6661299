package org.hito.firms.need;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A firm's need or bottleneck.
 *
 * @param firm null if a phase form names no registered firm
 * @param person who recorded it; null if the firm did
 * @param answer the current answer
 * @param referred its latest referral that is pending or succeeded; such a need counts as answered
 */
public record Need(
        UUID id,
        UUID initiative,
        @Nullable Firm firm,
        String what,
        @Nullable NeedArea area,
        NeedSource source,
        LocalDate saidOn,
        @Nullable UUID person,
        Instant at,
        @Nullable NeedAnswer answer,
        @Nullable ReferredTo referred) {

    public record Firm(UUID id, String name) {}

    public record ReferredTo(String institution, LocalDate day) {}

    @JsonProperty
    public NeedStatus standing() {
        if (referred != null) {
            return NeedStatus.ANSWERED;
        }
        return answer == null
                ? NeedStatus.OPEN
                : answer.kind() == AnswerKind.NOTHING ? NeedStatus.NOT_ANSWERED : NeedStatus.ANSWERED;
    }
}
