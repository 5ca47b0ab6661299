package org.hito.statement.export;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.statement.export.StatementTable.Cell;
import org.hito.statement.export.StatementTable.Column;
import org.hito.statement.export.StatementTable.Link;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Supplies the labels and formatted values of a funder's statement in the reader's language. */
@Component
class StatementText {

    /** Dates and short references stay on one line. */
    private static final int UNBROKEN_LENGTH = 12;

    /** Only a word that could push its table off the page may be broken. */
    private static final Pattern LONG_WORD = Pattern.compile("\\S{20}");

    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;

    StatementText(MessageSource messages, DateFormatter dateFormatter, Amounts amounts) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
    }

    String get(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    String day(LocalDate day) {
        return dateFormatter.day(day);
    }

    <T> TableBuilder<T> table(String name, List<T> rows) {
        return new TableBuilder<>(name, rows);
    }

    static Cell link(String text, String path) {
        return links(List.of(new Link(text, path)));
    }

    static Cell links(List<Link> links) {
        String text = links.stream().map(Link::text).collect(Collectors.joining("; "));
        return new Cell(links.isEmpty() ? null : text, text, links);
    }

    private Cell cell(@Nullable Object value) {
        if (value instanceof Cell cell) {
            return cell;
        }
        if (value instanceof Enum<?> constant) {
            return cell(get(constant.getDeclaringClass().getSimpleName() + "." + constant.name()));
        }
        if (value instanceof LocalDate day) {
            return new Cell(day, day(day), List.of());
        }
        return new Cell(
                value,
                value instanceof BigDecimal amount ? amounts.of(amount) : Objects.toString(value, ""),
                List.of());
    }

    private static String style(List<Cell> cells) {
        if (cells.stream().anyMatch(it -> it.value() instanceof Number)) {
            return "num";
        }
        if (cells.stream().allMatch(it -> it.text().length() <= UNBROKEN_LENGTH)) {
            return "text-nowrap";
        }
        return cells.stream().anyMatch(it -> LONG_WORD.matcher(it.text()).find()) ? "text-break" : "";
    }

    final class TableBuilder<T> {

        private final String name;
        private final List<T> rows;
        private final List<Column> columns = new ArrayList<>();

        private TableBuilder(String name, List<T> rows) {
            this.name = name;
            this.rows = rows;
        }

        TableBuilder<T> column(String heading, Function<T, ? extends @Nullable Object> value) {
            List<Cell> cells = rows.stream().map(it -> cell(value.apply(it))).toList();
            columns.add(new Column(get("statement.column." + heading), style(cells), cells));
            return this;
        }

        StatementTable build() {
            return new StatementTable(
                    get("statement." + name), get("statement." + name + ".note"), columns, rows.size());
        }
    }
}
