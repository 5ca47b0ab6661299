package org.hito.council.minutes;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.PlainAnswers;
import org.springframework.stereotype.Component;

/** Minutes say what happened, or they are corrected: nobody rejects them or approves them on a condition. */
@Component
class MinutesAnswers implements PlainAnswers {

    private final MinutesPoints points;

    MinutesAnswers(MinutesPoints points) {
        this.points = points;
    }

    @Override
    public boolean isPlain(UUID item) {
        return !points.among(List.of(item)).isEmpty();
    }
}
