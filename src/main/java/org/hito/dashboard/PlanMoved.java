package org.hito.dashboard;

import java.time.LocalDate;
import java.util.Objects;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.MilestonePlan.Move;
import org.hito.initiative.Phase;
import org.hito.platform.WorkingDays;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** How far the planned day of a milestone has gone from the first one: who reads the new day alone takes a late initiative for one in time. */
@Component
public class PlanMoved {

    private final WorkingDays days;
    private final Moments moments;
    private final MessageSource messages;

    PlanMoved(WorkingDays days, Moments moments, MessageSource messages) {
        this.days = days;
        this.moments = moments;
        this.messages = messages;
    }

    /** From the first day to the one that is planned now; by 0 working days where both are the same. */
    public Move of(InitiativeList.Row initiative, Phase phase) {
        LocalDate first = initiative.firstPlanned().get(phase.ordinal());
        LocalDate planned = initiative.milestones().get(phase.ordinal()).planned();
        return new Move(phase, first, planned, days.shift(first, planned));
    }

    /** The first day and how far it was moved, or nothing where the first plan holds. */
    public String said(InitiativeList.Row initiative, @Nullable Phase phase) {
        if (phase == null) {
            return "";
        }
        Move move = of(initiative, phase);
        return move.from().equals(move.to()) ? "" : say("portfolio.moved.first", moments.day(move.from()), by(move));
    }

    /** By how many working days it was put off or brought forward. */
    public String by(Move move) {
        return say(
                move.to().isBefore(move.from()) ? "portfolio.moved.earlier" : "portfolio.moved.later",
                Math.abs(move.workingDays()));
    }

    private String say(String key, Object... values) {
        return Objects.requireNonNull(messages.getMessage(key, values, LocaleContextHolder.getLocale()));
    }
}
