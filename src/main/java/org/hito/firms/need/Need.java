package org.hito.firms.need;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a firm needs, or what holds it back.
 *
 * @param firm null where a form of the phases names nobody of the register
 * @param person who recorded it, null where the firm did
 * @param answer the one that holds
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
        @Nullable Answer answer,
        @Nullable ReferredTo referred) {

    public record Firm(UUID id, String name) {}

    public record ReferredTo(String institution, LocalDate day) {}

    @JsonProperty
    public NeedStanding standing() {
        if (referred != null) {
            return NeedStanding.ANSWERED;
        }
        return answer == null
                ? NeedStanding.OPEN
                : answer.kind() == AnswerKind.NOTHING ? NeedStanding.NOT_ANSWERED : NeedStanding.ANSWERED;
    }
}
