package org.hito.command;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;
import org.hito.form.FieldError;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.stereotype.Component;

/**
 * Validates the dates that users enter, in forms and in commands: it rejects impossible dates and warns about those ten or
 * more years away.
 */
@Component
public class DateRule {

    /** No record of a cluster initiative is older. The limit also excludes the zero dates of spreadsheets and of Unix. */
    private static final LocalDate FIRST_DATE = LocalDate.of(1980, 1, 1);

    private static final int DISTANT_YEARS = 10;

    private final PlausibilityWarnings plausibilityWarnings;
    private final DateFormatter dateFormatter;

    DateRule(PlausibilityWarnings plausibilityWarnings, DateFormatter dateFormatter) {
        this.plausibilityWarnings = plausibilityWarnings;
        this.dateFormatter = dateFormatter;
    }

    /** The error for a date that no record can have. */
    public Optional<FieldError> error(String field, LocalDate day) {
        if (day.isBefore(FIRST_DATE)) {
            return Optional.of(FieldError.notBefore(field, FIRST_DATE));
        }
        return day.isAfter(FieldError.LAST_DATE)
                ? Optional.of(FieldError.notAfter(field, FieldError.LAST_DATE))
                : Optional.empty();
    }

    /** Raises a doubt about a date that is many years away. */
    public void question(LocalDate day) {
        if (Math.abs(ChronoUnit.YEARS.between(day, dateFormatter.today())) >= DISTANT_YEARS) {
            plausibilityWarnings.raise("DISTANT_DATE", dateFormatter.day(day), DISTANT_YEARS);
        }
    }

    /** Reports the error, or else any doubt. */
    void check(String field, LocalDate day, Consumer<FieldError> errors) {
        error(field, day).ifPresentOrElse(errors, () -> question(day));
    }
}
