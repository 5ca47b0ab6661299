package org.hito.operation.year.action;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.command.InputCheck;
import org.hito.command.InputChecks;
import org.hito.form.FieldError;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.action.ReportActionProgress.ProgressReport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Validates a progress report on an action, whether it comes from the team or from the action's owner. */
@Component
public class ProgressRules {

    private static final int WHOLE = 100;
    private static final int LONGEST_NOTE = 300;

    private final ActionBaselines baselines;
    private final InputChecks checks;

    ProgressRules(ActionBaselines baselines, InputChecks checks) {
        this.baselines = baselines;
        this.checks = checks;
    }

    /** For a report that is validated outside the command: a preview, or a report by the owner. Neither moves a date. */
    public ProgressReport read(OperatingYear operatingYear, YearAction action, ActionProgressRequest sent) {
        return read(operatingYear, action, sent, checks.start(ReportActionProgress.NAME, sent), false);
    }

    ProgressReport read(OperatingYear operatingYear, YearAction action, ActionProgressRequest sent, InputCheck check) {
        return read(operatingYear, action, sent, check, true);
    }

    private ProgressReport read(
            OperatingYear operatingYear,
            YearAction action,
            ActionProgressRequest sent,
            InputCheck check,
            boolean needsReason) {
        check.between(Set.of("progress"), () -> progressErrors(sent.progress()));
        check.between(Set.of("progress"), () -> missingBaselineErrors(operatingYear, action, sent.progress()));
        String note =
                sent.note() == null || sent.note().isBlank() ? null : check.text("note", sent.note(), LONGEST_NOTE);
        boolean over = Integer.valueOf(WHOLE).equals(sent.progress())
                && sent.end() != null
                && !sent.end().isBlank();
        // Only a finished action may end in the past.
        LocalDate end = over ? check.anyDay("end", sent.end()) : check.optionalDay("end", sent.end());
        check.between(
                Set.of("end"),
                () -> end != null && end.isBefore(action.start())
                        ? List.of(FieldError.notBefore("end", action.start()))
                        : List.of());
        boolean moves = end != null && !end.equals(action.end());
        String grounds = moves && needsReason ? check.line("grounds", sent.grounds(), LONGEST_NOTE) : null;
        check.validate();
        return new ProgressReport(
                sent.progress() == null ? 0 : sent.progress(),
                note,
                end,
                Boolean.TRUE.equals(sent.following()),
                grounds);
    }

    /** An action cannot start without a baseline for its indicator. */
    private List<FieldError> missingBaselineErrors(
            OperatingYear operatingYear, YearAction action, @Nullable Integer progress) {
        return progress == null || progress == 0
                ? List.of()
                : baselines.missing(operatingYear, action).stream()
                        .map(it -> new FieldError(
                                        "progress",
                                        "max",
                                        Map.of("kind", "baseline", "limit", 0, "actual", it.indicator()))
                                .byRule())
                        .toList();
    }

    private static List<FieldError> progressErrors(@Nullable Integer progress) {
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
