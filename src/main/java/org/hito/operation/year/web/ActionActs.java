package org.hito.operation.year.web;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.ActionStart;
import org.hito.operation.year.TellAction;
import org.hito.operation.year.TellAction.Told;
import org.hito.operation.year.VisibleYears;
import org.hito.operation.year.Year;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads what is said of an action, the same for page and interface. */
@Component
class ActionActs {

    private static final int WHOLE = 100;
    private static final int LONGEST_NOTE = 300;

    private final TellAction tell;
    private final VisibleYears years;
    private final ActionStart start;
    private final FormSubmission submission;
    private final CommunityCalendar calendar;

    ActionActs(
            TellAction tell,
            VisibleYears years,
            ActionStart start,
            FormSubmission submission,
            CommunityCalendar calendar) {
        this.tell = tell;
        this.years = years;
        this.start = start;
        this.submission = submission;
        this.calendar = calendar;
    }

    void tell(UUID initiative, int year, UUID action, SentProgress sent) {
        tell.execute(initiative, year, action, seen(initiative, year, action, sent));
    }

    ActionPreview preview(UUID initiative, int year, UUID action, SentProgress sent) {
        Told told = seen(initiative, year, action, sent);
        return ActionPreview.of(tell.preview(initiative, year, action, told));
    }

    private Told seen(UUID initiative, int year, UUID action, SentProgress sent) {
        YearAction found = tell.action(initiative, year, action);
        return told(years.of(initiative, year), found, sent);
    }

    /** What was sent of an action, or what is wrong with it. */
    Told told(Year year, YearAction action, SentProgress sent) {
        Act act = submission.act("tell-action", sent.others());
        act.between(Set.of("progress"), () -> wrong(sent.progress()));
        act.between(Set.of("progress"), () -> unfounded(year, action, sent.progress()));
        String note =
                sent.note() == null || sent.note().isBlank() ? null : act.words("note", sent.note(), LONGEST_NOTE);
        boolean over = Integer.valueOf(WHOLE).equals(sent.progress())
                && sent.end() != null
                && !sent.end().isBlank();
        // what is done may have ended last week; what is not cannot
        LocalDate end = over ? act.anyDay("end", sent.end(), calendar) : act.dayIfAny("end", sent.end(), calendar);
        act.between(
                Set.of("end"),
                () -> end != null && end.isBefore(action.start())
                        ? List.of(FieldError.notBefore("end", action.start()))
                        : List.of());
        act.refuseIfInvalid();
        return new Told(
                sent.progress() == null ? 0 : sent.progress(), note, end, Boolean.TRUE.equals(sent.following()));
    }

    /** An action begins with the baseline of its indicator. */
    private List<FieldError> unfounded(Year year, YearAction action, @Nullable Integer progress) {
        return progress == null || progress == 0
                ? List.of()
                : start.missing(year, action).stream()
                        .map(it -> new FieldError(
                                        "progress",
                                        "max",
                                        Map.of("kind", "baseline", "limit", 0, "actual", it.indicator()))
                                .byRule())
                        .toList();
    }

    private static List<FieldError> wrong(@Nullable Integer progress) {
        if (progress == null) {
            return List.of(new FieldError("progress", "required", Map.of("kind", "number")));
        }
        if (progress < 0) {
            return List.of(new FieldError("progress", "min", Map.of("limit", 0, "actual", progress)));
        }
        return progress > WHOLE
                ? List.of(new FieldError("progress", "max", Map.of("limit", WHOLE, "actual", progress)))
                : List.of();
    }
}
