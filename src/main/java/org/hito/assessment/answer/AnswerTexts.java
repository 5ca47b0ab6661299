package org.hito.assessment.answer;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.assessment.answer.AssessmentItem.Evidence;
import org.hito.assessment.questionnaire.ItemMeasure;
import org.hito.assessment.questionnaire.Questionnaire;
import org.hito.assessment.questionnaire.RowFilter;
import org.hito.assessment.questionnaire.RowQuery;
import org.hito.assessment.questionnaire.SourceTable;
import org.hito.assessment.questionnaire.SourceTable.Column;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.integration.table.CitedRow;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats the values, calculations and cited records of an assessment's answers in the user's language. */
@Component
class AnswerTexts {

    private static final int MAX_CELL = 120;
    private static final int NAMING_COLUMNS = 2;
    private static final Set<String> NOT_NAMING = Set.of(LiveTable.ID, "initiativeName", "projectName", "taxId");

    private final MessageSource messages;
    private final DateFormatter dateFormatter;

    AnswerTexts(MessageSource messages, DateFormatter dateFormatter) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
    }

    String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    String value(BigDecimal value, RowQuery query) {
        if (query.measure() == ItemMeasure.SHARE || query.measure() == ItemMeasure.YEARS) {
            return text("assessment.unit." + query.measure(), value);
        }
        return format(value) + currency(query);
    }

    String threshold(Questionnaire.Threshold threshold, RowQuery query) {
        StringJoiner bounds = new StringJoiner(", ");
        if (threshold.min() != null) {
            bounds.add(text("assessment.at-least", value(threshold.min(), query)));
        }
        if (threshold.max() != null) {
            bounds.add(text("assessment.at-most", value(threshold.max(), query)));
        }
        return bounds.toString();
    }

    String calculation(RowQuery query) {
        SourceTable table = query.table();
        StringJoiner parts =
                new StringJoiner(" ").add(text("assessment.calculation.table", text("table." + table.name())));
        if (!query.where().isEmpty()) {
            parts.add(text("assessment.calculation.where", filters(query.where(), table)));
        }
        if (!query.matching().isEmpty()) {
            parts.add(text("assessment.calculation.matching", filters(query.matching(), table)));
        }
        if (query.measure() != null) {
            parts.add(text("ItemMeasure." + query.measure()));
        }
        if (query.column() != null) {
            parts.add(text(
                    "assessment.calculation.column",
                    table.column(query.column()).description()));
        }
        return parts.toString();
    }

    /** The item's links, and then its records. */
    Stream<Evidence> evidence(UUID initiative, Questionnaire.Item item, RowQuery.Result result) {
        Stream<Evidence> links =
                item.links().stream().map(it -> new Evidence(text(it.label()), it.path(initiative), null));
        RowQuery query = item.query();
        if (query == null) {
            return links;
        }
        List<Column> columns = shownColumns(query);
        return Stream.concat(links, IntStream.range(0, result.cited().size()).mapToObj(index -> {
            CitedRow row = result.cited().get(index);
            String label = label(row, columns, query);
            return new Evidence(
                    index < result.counted() ? label : text("assessment.not-counted", label), row.path(), row.id());
        }));
    }

    /** The first columns of a table name its records. They are followed by those that explain the result. */
    private static List<Column> shownColumns(RowQuery query) {
        SourceTable table = query.table();
        Predicate<String> readable =
                it -> !table.has(it + "Name") && table.column(it).type() != Type.BOOLEAN;
        Stream<String> naming = table.columns().keySet().stream()
                .filter(readable.and(it -> !NOT_NAMING.contains(it)))
                .limit(NAMING_COLUMNS);
        Stream<String> dates = query.where().stream()
                .map(RowFilter::column)
                .filter(it -> table.column(it).isDate());
        return Stream.of(
                        naming,
                        query.matching().stream().map(RowFilter::column),
                        Stream.ofNullable(query.column()),
                        dates)
                .flatMap(it -> it)
                .filter(readable)
                .distinct()
                .map(table::column)
                .toList();
    }

    private String label(CitedRow row, List<Column> columns, RowQuery query) {
        StringJoiner label = new StringJoiner(" · ")
                .setEmptyValue(text("table." + query.table().name()));
        for (Column column : columns) {
            Object cell = row.get(column.name());
            if (cell instanceof Integer) {
                label.add(text("assessment.filter.IS", column.description(), cell.toString()));
            } else if (cell != null && !cell.equals("")) {
                label.add(format(cell, column) + (column.name().equals(query.column()) ? currency(query) : ""));
            }
        }
        return label.toString();
    }

    private String filters(List<RowFilter> filters, SourceTable table) {
        return filters.stream()
                .map(filter -> {
                    Column column = table.column(filter.column());
                    String operands = filter.operandsOn(dateFormatter.today())
                            .map(it -> format(it, column))
                            .collect(Collectors.joining(" / "));
                    return text("assessment.filter." + filter.operator(), column.description(), operands);
                })
                .collect(Collectors.joining("; "));
    }

    private static String currency(RowQuery query) {
        return query.usesMoney() ? " " + query.currency().orElseThrow() : "";
    }

    private String format(Object value, Column column) {
        String label = column.codes().get(value.toString());
        return label == null ? format(value) : text(label);
    }

    private String format(Object value) {
        if (value instanceof BigDecimal) {
            return text("assessment.number", value);
        }
        if (value instanceof Boolean) {
            return text("assessment.filter." + value);
        }
        if (value instanceof Instant time) {
            return dateFormatter.day(time);
        }
        if (value instanceof LocalDate day) {
            return dateFormatter.day(day);
        }
        return value.toString().replaceFirst("(?s)^(.{" + MAX_CELL + "}).+", "$1…");
    }
}
