package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hito.dashboard.report.ReportTable.Cell;
import org.hito.dashboard.status.Level;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Labels and formats the report in the reader's language. */
@Component
class ReportText {

    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;

    ReportText(MessageSource messages, DateFormatter dateFormatter, Amounts amounts) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
    }

    String get(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    /** A column is either a short name or a whole message key. */
    String heading(String column) {
        return get(column.contains(".") ? column : "report.column." + column);
    }

    String format(@Nullable Object value) {
        if (value instanceof LocalDate day) {
            return dateFormatter.day(day).replace(' ', '\u00a0');
        }
        if (value instanceof Level level) {
            return get("health.level." + level);
        }
        if (value instanceof Phase phase) {
            return get("report.milestone", phase.number(), get("Phase." + phase));
        }
        if (value instanceof Integer count) {
            return amounts.of(BigDecimal.valueOf(count));
        }
        return value instanceof BigDecimal amount ? amounts.of(amount) : Objects.toString(value, "");
    }

    ReportTable table(String title, List<String> columns, List<List<Object>> rows, String note) {
        return tableWithHeadings(title, columns.stream().map(this::heading).toList(), rows, note);
    }

    /** Leaves out the columns that are blank in every row. */
    ReportTable tableWithHeadings(String title, List<String> headings, List<List<Object>> rows, String note) {
        List<Integer> used = IntStream.range(0, headings.size())
                .filter(i -> rows.stream().anyMatch(it -> !it.get(i).equals(ReportRows.BLANK)))
                .boxed()
                .toList();
        return new ReportTable(
                title,
                used.stream()
                        .map(i -> new Cell(
                                headings.get(i),
                                rows.stream().anyMatch(it -> it.get(i) instanceof Number) ? "num" : ""))
                        .toList(),
                rows.stream()
                        .map(it -> used.stream().map(it::get).map(this::cell).toList())
                        .toList(),
                note);
    }

    Cell cell(Object value) {
        if (value instanceof Level level) {
            return new Cell(format(level), "level " + level);
        }
        return new Cell(format(value), value instanceof Number ? "num" : "");
    }

    String phase(Phase phase) {
        return phase.numeral() + ". " + get("Phase." + phase);
    }

    /** The running phase, or else the initiative's state. */
    String stage(InitiativeList.Row initiative) {
        String state = initiative.heldUntil() == null
                ? get("status." + initiative.status())
                : get("portfolio.held-until", format(initiative.heldUntil()));
        if (initiative.phase() == null) {
            return state;
        }
        return phase(initiative.phase()) + (initiative.status().isActive() ? "" : " · " + state);
    }
}
