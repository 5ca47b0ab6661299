package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * Lists the reporting periods that a user can choose on the Reports page: the last twelve months, and recent years,
 * half-years and quarters.
 */
@Component
public class PeriodChoices {

    private static final int YEARS = 3;
    private static final int HALVES = 3;
    private static final int QUARTERS = 5;

    private final ReportText text;

    PeriodChoices(ReportText text) {
        this.text = text;
    }

    /** The labels by key. They include the chosen period, unless it has no key. */
    public Map<String, String> around(ReportPeriod chosen, LocalDate today) {
        Map<String, String> choices = new LinkedHashMap<>();
        choices.put(ReportPeriod.LAST_TWELVE_MONTHS, text.get("report.period.recent"));
        for (int i = 0; i < YEARS; i++) {
            String year = String.valueOf(today.getYear() - i);
            choices.put(year, text.get("report.period.year", year));
        }
        addParts(choices, "H", 6, HALVES, today);
        addParts(choices, "Q", 3, QUARTERS, today);
        if (!chosen.key().isEmpty()) {
            choices.putIfAbsent(chosen.key(), text.format(chosen.from()) + " – " + text.format(chosen.to()));
        }
        return choices;
    }

    private void addParts(Map<String, String> choices, String letter, int months, int count, LocalDate today) {
        for (long i = 0; i < count; i++) {
            LocalDate day = today.minusMonths(i * months);
            String year = String.valueOf(day.getYear());
            int number = (day.getMonthValue() - 1) / months + 1;
            choices.put(year + "-" + letter + number, text.get("report.period." + letter, number, year));
        }
    }
}
