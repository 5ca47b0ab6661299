package org.hito.creation.phase;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Validates the planned dates of milestones, at registration and on every change: no date is in the past, and the milestones
 * stay in order.
 */
@Component
public class MilestoneDateValidator {

    private static final String KIND = "order";

    private final CommunityCalendar calendar;

    MilestoneDateValidator(CommunityCalendar calendar) {
        this.calendar = calendar;
    }

    /**
     * Returns the errors for a date.
     *
     * @param plan the open milestones
     * @param following whether the later milestones move with it, so that it overtakes none
     */
    public List<FieldError> errors(String field, MilestonePlan plan, Phase phase, LocalDate wanted, boolean following) {
        if (calendar.past(wanted)) {
            return List.of(FieldError.notBefore(field, calendar.today()));
        }
        return outOfOrder(field, plan, phase, wanted, following);
    }

    /** Checks only the order, for an imported plan whose dates may have passed. */
    public List<FieldError> outOfOrder(
            String field, MilestonePlan plan, Phase phase, LocalDate wanted, boolean following) {
        List<FieldError> errors = new ArrayList<>();
        plan.earliest(phase)
                .filter(wanted::isBefore)
                .ifPresent(it -> errors.add(new FieldError(field, "min", outOfOrder(it))));
        plan.latest(phase)
                .filter(it -> !following && wanted.isAfter(it))
                .ifPresent(it -> errors.add(new FieldError(field, "max", outOfOrder(it))));
        return errors;
    }

    private static Map<String, Object> outOfOrder(LocalDate neighbour) {
        return Map.of("kind", KIND, "limit", neighbour.toString());
    }
}
