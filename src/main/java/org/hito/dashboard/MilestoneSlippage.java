package org.hito.dashboard;

import java.time.LocalDate;
import java.util.Objects;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Shows how far a milestone's planned date has moved from the original plan. With the new date alone, a late initiative
 * would look on time.
 */
@Component
public class MilestoneSlippage {

    private final WorkingDays days;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    MilestoneSlippage(WorkingDays days, DateFormatter dateFormatter, MessageSource messages) {
        this.days = days;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    /** Returns the move from the original to the current date; 0 working days if they are the same. */
    public Move of(InitiativeList.Row initiative, Phase phase) {
        LocalDate first = initiative.firstPlanned().get(phase.ordinal());
        LocalDate planned = initiative.milestones().get(phase.ordinal()).planned();
        return new Move(phase, first, planned, days.shift(first, planned));
    }

    /** Describes the original date and the move; empty if the date has not changed. */
    public String said(InitiativeList.Row initiative, @Nullable Phase phase) {
        if (phase == null) {
            return "";
        }
        Move move = of(initiative, phase);
        return move.from().equals(move.to())
                ? ""
                : message("portfolio.moved.first", dateFormatter.day(move.from()), by(move));
    }

    /** Describes by how many working days the date was postponed or brought forward. */
    public String by(Move move) {
        return message(
                move.to().isBefore(move.from()) ? "portfolio.moved.earlier" : "portfolio.moved.later",
                Math.abs(move.workingDays()));
    }

    private String message(String key, Object... values) {
        return Objects.requireNonNull(messages.getMessage(key, values, LocaleContextHolder.getLocale()));
    }
}
