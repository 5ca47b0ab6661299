package org.hito.assessment.questionnaire;

import java.time.LocalDate;
import java.time.Period;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.assessment.questionnaire.RowFilter.Operator;
import org.hito.assessment.questionnaire.SourceTable.Column;
import org.hito.assessment.questionnaire.YamlFile.Value;
import org.hito.audit.record.LiveColumn.Type;
import org.jspecify.annotations.Nullable;

/** Parses the query of one questionnaire item: its table, its filters and the measure to compute. */
final class QueryParser {

    private static final int MAX_OPERANDS = 50;
    private static final Pattern RELATIVE_DATE = Pattern.compile("today([+-]\\d{1,3}[dmy])?");

    private QueryParser() {}

    static Optional<RowQuery> parse(Value item, Map<String, SourceTable> tables) {
        requireFor(item, "table", "where", "measure");
        requireFor(item, "measure", "matching", "column", "threshold");
        Value table = item.get("table");
        ItemMeasure measure = item.get("measure").isPresent()
                ? item.get("measure").oneOf(ItemMeasure.values()).orElse(null)
                : null;
        return table.isPresent()
                ? table.oneOf(tables.keySet()).map(tables::get).map(it -> query(item, it, measure))
                : Optional.empty();
    }

    private static void requireFor(Value item, String needed, String... dependents) {
        if (!item.get(needed).isPresent()) {
            Stream.of(dependents)
                    .map(item::get)
                    .filter(Value::isPresent)
                    .forEach(it -> it.reject("required", "needs", needed));
        }
    }

    private static RowQuery query(Value item, SourceTable table, @Nullable ItemMeasure measure) {
        RowQuery query = new RowQuery(
                table,
                filters(item.get("where"), table),
                filters(item.get("matching"), table),
                measure,
                measure == null ? null : column(item, table, measure).orElse(null));
        if (measure == ItemMeasure.SHARE) {
            requireFor(item, "matching", "measure");
        }
        if (measure == ItemMeasure.LATEST && table.dateColumn().isEmpty()) {
            item.get("measure").reject("option", "undated");
        }
        if (query.usesMoney() && query.currency().isEmpty()) {
            item.get("where").reject("required", "currency");
        }
        return query;
    }

    private static Optional<String> column(Value item, SourceTable table, ItemMeasure measure) {
        Value column = item.get("column");
        if (!column.isPresent()) {
            return measure.needsColumn() ? item.get("measure").reject("required", "needs", "column") : Optional.empty();
        }
        List<String> suitable = table.columns().values().stream()
                .filter(it -> measure.columnTypes().contains(it.type()))
                .map(Column::name)
                .toList();
        return suitable.isEmpty() ? column.reject("option", "no-column") : column.oneOf(suitable);
    }

    private static List<RowFilter> filters(Value conditions, SourceTable table) {
        List<RowFilter> filters = new ArrayList<>();
        for (String name : conditions.keys(table.columns().keySet())) {
            Column column = table.column(name);
            Value condition = conditions.get(name);
            if (!condition.isMapping()) {
                filters.add(filter(column, Operator.IS, condition));
                continue;
            }
            boolean ordered = column.type() != Type.TEXT && column.type() != Type.BOOLEAN;
            for (String operator : condition.keys(ordered ? List.of("min", "max", "not") : List.of("not"))) {
                filters.add(
                        filter(column, Operator.valueOf(operator.toUpperCase(Locale.ROOT)), condition.get(operator)));
            }
        }
        return List.copyOf(filters);
    }

    private static RowFilter filter(Column column, Operator operator, Value value) {
        List<Value> operands =
                operator == Operator.IS || operator == Operator.NOT ? value.list(MAX_OPERANDS) : List.of(value);
        return new RowFilter(
                column.name(),
                operator,
                operands.stream()
                        .<Object>flatMap(it -> operand(column, it).stream())
                        .toList());
    }

    private static Optional<?> operand(Column column, Value value) {
        return switch (column.type()) {
            case TEXT ->
                column.codes().isEmpty()
                        ? value.text()
                        : value.oneOf(column.codes().keySet());
            case INTEGER, DECIMAL -> value.number();
            case BOOLEAN -> value.oneOf(List.of("true", "false")).map(Boolean::valueOf);
            case DATE, DATETIME -> value.text().flatMap(it -> date(it, value));
        };
    }

    private static Optional<Object> date(String text, Value value) {
        Matcher relative = RELATIVE_DATE.matcher(text.replace(" ", ""));
        if (relative.matches()) {
            return Optional.of(relative.group(1) == null ? Period.ZERO : Period.parse("P" + relative.group(1)));
        }
        try {
            return Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException malformed) {
            return value.reject("pattern", "date");
        }
    }
}
