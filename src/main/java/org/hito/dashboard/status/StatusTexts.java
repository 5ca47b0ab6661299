package org.hito.dashboard.status;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.matter.StalledVotes.StalledVote;
import org.hito.initiative.Phase;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.results.reading.RatedIndicator;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskRow;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Component;

/** Formats the sentences that explain an initiative's status, such as its alerts, in the reader's language. */
@Component
class StatusTexts {

    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;
    private final TaskNames taskNames;
    private final ItemTitles titles;

    StatusTexts(
            MessageSource messages,
            DateFormatter dateFormatter,
            Amounts amounts,
            TaskNames taskNames,
            ItemTitles titles) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
        this.taskNames = taskNames;
        this.titles = titles;
    }

    /** An argument that is a message itself. */
    static MessageSourceResolvable phrase(String key, Object... arguments) {
        return new DefaultMessageSourceResolvable(new String[] {key}, arguments);
    }

    String of(StatusLine line) {
        return of(line.key(), line.arguments());
    }

    String nameOf(RescheduledItem moved) {
        return moved.name() instanceof Phase phase
                ? of("report.milestone", List.of(phase.number(), phrase("Phase." + phase)))
                : of("report.moved." + moved.kind(), List.of(moved.name()));
    }

    String of(String key, List<Object> values) {
        return messages.getMessage(key, values.stream().map(this::format).toArray(), LocaleContextHolder.getLocale());
    }

    private Object format(Object argument) {
        if (argument instanceof LocalDate day) {
            return dateFormatter.day(day);
        } else if (argument instanceof BigDecimal amount) {
            return amounts.of(amount);
        } else if (argument instanceof Phase phase) {
            return of("health.milestone." + phase, List.of());
        } else if (argument instanceof TaskRow task) {
            return taskNames.of(task);
        } else if (argument instanceof StalledVote vote) {
            return titles.say(vote.title());
        } else if (argument instanceof RatedIndicator read) {
            return comparison(read);
        }
        return argument;
    }

    /** Empty if a regional table rates an indicator that lacks one of the two values. */
    private String comparison(RatedIndicator read) {
        return read.last() == null || read.expected() == null
                ? ""
                : of(
                        "health.comparison",
                        List.of(
                                amounts.number(read.last().value()),
                                amounts.number(read.expected()),
                                read.indicator().unit()));
    }
}
