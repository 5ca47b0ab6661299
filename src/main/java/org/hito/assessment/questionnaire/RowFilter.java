package org.hito.assessment.questionnaire;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;

/**
 * A condition on one column, by which an item of an assessment questionnaire selects rows. It is evaluated in Java, so
 * nothing from a questionnaire reaches SQL.
 *
 * @param operands each a text, a number, a boolean, a date, or a period that is counted from today
 */
public record RowFilter(String column, Operator operator, List<Object> operands) {

    public enum Operator {
        IS,
        NOT,
        MIN,
        MAX
    }

    /** An empty cell passes only {@link Operator#NOT}. */
    boolean accepts(@Nullable Object cell, LocalDate today) {
        if (cell == null) {
            return operator == Operator.NOT;
        }
        IntStream comparisons = operandsOn(today).mapToInt(it -> compare(cell, it));
        return switch (operator) {
            case IS -> comparisons.anyMatch(it -> it == 0);
            case NOT -> comparisons.noneMatch(it -> it == 0);
            case MIN -> comparisons.allMatch(it -> it >= 0);
            case MAX -> comparisons.allMatch(it -> it <= 0);
        };
    }

    public Stream<Object> operandsOn(LocalDate today) {
        return operands.stream().map(it -> it instanceof Period period ? today.plus(period) : it);
    }

    private static int compare(Object cell, Object operand) {
        if (operand instanceof BigDecimal number) {
            return new BigDecimal(cell.toString()).compareTo(number);
        }
        return operand instanceof LocalDate day
                ? ((LocalDate) cell).compareTo(day)
                : SearchPatterns.plainFullText(cell.toString())
                        .compareTo(SearchPatterns.plainFullText(operand.toString()));
    }
}
