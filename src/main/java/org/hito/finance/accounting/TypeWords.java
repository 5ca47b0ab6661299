package org.hito.finance.accounting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/** Asks what a file's own words for a receipt and an expense mean. */
final class TypeWords {

    private static final String KEY = "type";

    /** A column with more unknown words is not a column of types. */
    private static final int MAX_ASKED = 12;

    private static final int MAX_KEY = 40;

    private TypeWords() {}

    static List<Question> questions(RowCells cells, List<FileRow> rows, AccountingSchema schema) {
        Function<FileRow, String> word = it -> cells.text(it.line(), AccountingField.TYPE);
        Map<String, List<FileRow>> unknown = rows.stream()
                .filter(it -> cells.has(AccountingField.AMOUNT)
                        && it.isEntry()
                        && !word.apply(it).isEmpty()
                        && schema.side(word.apply(it)) == null)
                .collect(Collectors.groupingBy(word.andThen(TypeWords::key), LinkedHashMap::new, Collectors.toList()));
        return unknown.size() > MAX_ASKED
                ? List.of()
                : unknown.values().stream()
                        .map(same -> question(
                                        word.apply(same.get(0)), cells.sheet().answers())
                                .inRows(same.stream().map(FileRow::number).toList()))
                        .toList();
    }

    /** Null until the user has said what the word means. */
    static @Nullable EntrySide answered(String word, Answers answers) {
        Movement.Kind kind = answers.get(key(word), Movement.Kind.class);
        if (kind == null) {
            return null;
        }
        return kind == Movement.Kind.RECEIVED ? EntrySide.INCOME : EntrySide.EXPENSE;
    }

    private static Question question(String word, Answers answers) {
        return Question.of(
                key(word),
                Message.of("accounting.question.type", word),
                List.of(
                        new Question.Option("RECEIVED", Message.of(EntrySide.INCOME)),
                        new Question.Option("SPENT", Message.of(EntrySide.EXPENSE))),
                answers);
    }

    private static String key(String word) {
        String plain = NameNormaliser.of(word).replace(' ', '-');
        return KEY + "." + plain.substring(0, Math.min(plain.length(), MAX_KEY));
    }
}
