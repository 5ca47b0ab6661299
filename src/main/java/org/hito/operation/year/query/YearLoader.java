package org.hito.operation.year.query;

import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.operation.year.OperatingYear;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Loads an operating year for a command, by its initiative and number. */
@Component
@LocksInitiative
class YearLoader implements SubjectLoader<OperatingYear> {

    private final VisibleYears years;
    private final MessageSource texts;

    YearLoader(VisibleYears years, MessageSource texts) {
        this.years = years;
        this.texts = texts;
    }

    @Override
    public OperatingYear find(Target target) {
        return years.of(target.id("problem.initiative-not-found"), target.number("year", "problem.year-not-found"));
    }

    @Override
    public String title(OperatingYear year) {
        return texts.getMessage(
                "operation.year", new Object[] {String.valueOf(year.number())}, LocaleContextHolder.getLocale());
    }

    @Override
    public String page(OperatingYear year) {
        return year.path();
    }
}
