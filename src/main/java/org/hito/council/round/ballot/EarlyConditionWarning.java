package org.hito.council.round.ballot;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.Condition;
import org.hito.council.round.Round;
import org.hito.council.round.RoundTable;
import org.hito.form.FormSchema;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Warns a member whose condition is due before the deadline of the written vote. */
@Component
public class EarlyConditionWarning {

    private static final String CODE = "CONDITION_BEFORE_DEADLINE";
    private static final String DUE = "conditions.due";

    private final RoundTable rounds;
    private final CommunityCalendar calendar;
    private final DateFormatter dates;
    private final PlausibilityWarnings warnings;
    private final MessageSource texts;

    EarlyConditionWarning(
            RoundTable rounds,
            CommunityCalendar calendar,
            DateFormatter dates,
            PlausibilityWarnings warnings,
            MessageSource texts) {
        this.rounds = rounds;
        this.calendar = calendar;
        this.dates = dates;
        this.warnings = warnings;
        this.texts = texts;
    }

    /** The warning in advance, beside the date. */
    public FormSchema addToBallot(FormSchema ballot, Round round) {
        if (round.call().inSession() || ballot.field(DUE).isEmpty()) {
            return ballot;
        }
        Object[] deadline = {dates.day(round.deadline())};
        return ballot.withHelp(
                DUE, texts.getMessage("council.proposed.due.hint", deadline, LocaleContextHolder.getLocale()));
    }

    public void check(UUID item, List<Condition> conditions) {
        if (conditions.isEmpty()) {
            return;
        }
        rounds.last(item).filter(it -> !it.call().inSession() && !it.secret()).ifPresent(round -> {
            LocalDate deadline = calendar.dayOf(round.deadline());
            conditions.stream()
                    .filter(it -> it.due().isBefore(deadline))
                    .forEach(it -> warnings.raise(CODE, dates.day(it.due()), dates.day(deadline)));
        });
    }
}
