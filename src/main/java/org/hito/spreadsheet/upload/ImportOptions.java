package org.hito.spreadsheet.upload;

import io.swagger.v3.oas.annotations.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.PeriodKind;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.Answers;
import org.jspecify.annotations.Nullable;

/** The optional parameters that the API of every importer takes. */
public record ImportOptions(
        @Parameter(description = "The decimal sign of numbers that are written as text") @Nullable
        DecimalSign decimal,

        @Parameter(description = "The order of day and month in dates that are written as text") @Nullable
        DateOrder dateOrder,

        @Parameter(description = "What the number in a period such as 2025-2 counts") @Nullable
        PeriodKind periodKind,

        @Parameter(description = "The sheet to read, by name or by position from 1") @Nullable
        String sheet,

        @Parameter(description = "The number of the first heading row, or 0 if there is none") @Nullable
        Integer headingRow,

        @Parameter(
                description =
                        "Answers as key:value. A warning with a `question` names the key and its `options`. Without being asked, you can send column.D:VALUE to assign a column, column.D: to leave it unused, or decimal.C:POINT")
        @Nullable
        List<String> answer) {

    private static final Pattern ANSWER = Pattern.compile("([\\w.]+)[:=](\\P{Cntrl}*)");

    public Answers toAnswers() {
        Map<String, String> single = new HashMap<>();
        String key = null;
        for (String pair : Objects.requireNonNullElse(answer, List.<String>of())) {
            Matcher parts = ANSWER.matcher(pair);
            if (parts.matches()) {
                key = parts.group(1);
                single.put(key, parts.group(2));
            } else if (key != null && pair.chars().noneMatch(Character::isISOControl)) {
                // Spring splits a single parameter at its commas, also within a value such as "Bogotá, D.C."
                single.merge(key, "," + pair, String::concat);
            } else {
                throw new BadInput("problem.import-answer-format", pair);
            }
        }
        return new Answers(single)
                .with(Answers.DECIMAL, decimal)
                .with(Answers.DATE_ORDER, dateOrder)
                .with(Answers.PERIOD_KIND, periodKind)
                .with(Answers.SHEET, sheet == null || sheet.isBlank() ? null : sheet)
                .with(Answers.HEADING_ROW, headingRow);
    }
}
