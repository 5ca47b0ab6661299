package org.hito.spreadsheet.mapping;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * A warning about an imported spreadsheet, which becomes an {@link ImportWarning} once it is translated into the user's
 * language.
 */
public record Remark(
        String code,
        Message text,
        @Nullable String sheet,
        List<String> columns,
        List<Integer> rows,
        @Nullable String question,
        List<String> options) {

    private static final int MAX_SINGLE_ROWS = 5;

    public static Remark of(String code, Message text) {
        return new Remark(code, text, null, List.of(), List.of(), null, List.of());
    }

    /** Empty without rows. The text gets their name, such as "Rows 6–8". */
    public static Optional<Remark> aboutRows(String code, String key, List<Integer> numbers) {
        return rowsName(numbers).map(it -> of(code, Message.of(key, it)).inRows(numbers));
    }

    static Optional<Message> rowsName(List<Integer> numbers) {
        String key = numbers.size() == 1 ? "import.warning.row" : "import.warning.rows";
        return numbers.isEmpty() ? Optional.empty() : Optional.of(Message.of(key, RowRanges.of(numbers)));
    }

    /** Lists what the reader left out or repaired. Many rows of one kind become one remark. */
    public static List<Remark> ofLeftOut(List<IgnoredPart> parts) {
        return parts.stream()
                .collect(Collectors.groupingBy(IgnoredPart::kind, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> same.size() <= MAX_SINGLE_ROWS || same.get(0).line() == 0
                        ? same.stream().map(it -> ofOneKind(List.of(it)))
                        : Stream.of(ofOneKind(same)))
                .toList();
    }

    private static Remark ofOneKind(List<IgnoredPart> parts) {
        IgnoredPart first = parts.get(0);
        List<Integer> rows =
                parts.stream().map(IgnoredPart::line).filter(it -> it > 0).toList();
        Message text = Message.of(first.messageKey(), first.words(), first.line());
        if (rows.size() > 1) {
            text = Message.of(
                    "import.warning.more-rows", text, rows.size() - 1, RowRanges.of(rows.subList(1, rows.size())));
        }
        return of(first.kind().name(), text).inRows(rows);
    }

    public Remark inSheet(String name) {
        return new Remark(code, text, name, columns, rows, question, options);
    }

    /** @param indexes counted from 0 */
    public Remark inColumns(List<Integer> indexes) {
        return new Remark(code, text, sheet, indexes.stream().map(Sheet::letter).toList(), rows, question, options);
    }

    public Remark inRows(List<Integer> numbers) {
        return new Remark(code, text, sheet, columns, numbers, question, options);
    }

    public ImportWarning in(MessageSource texts) {
        return new ImportWarning(code, text.in(texts), sheet, columns, rows, question, options);
    }
}
