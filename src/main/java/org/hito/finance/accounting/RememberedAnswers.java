package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.ColumnFormat;
import org.jspecify.annotations.Nullable;

/**
 * Turns the answers about one accounting file into answers about the next of its layout. Rows and the values that choose them are kept
 * as hashes, because they may belong to other people.
 */
final class RememberedAnswers {

    /** The answer that says that others were remembered. */
    static final String KEY = "remembered";

    private static final String UNDECIDED = RowSelection.UNDECIDED;
    private static final String COLUMN = "column";
    private static final String ROW = "row#";
    private static final String VALUE = "value#";

    private RememberedAnswers() {}

    /** Entries of a later import replace those of an earlier one. */
    static Answers of(Mapping mapping, AccountingFileReader file) {
        MappedSheet mapped = mapping.sheet();
        AccountingSheet sheet = file.sheet();
        Map<String, String> kept = new HashMap<>(notation(mapped));
        Stream.concat(mapped.questions().stream(), file.sourceQuestions().stream())
                .filter(it -> it.choice() == Question.Choice.ONE)
                .forEach(question -> question.chosen().ifPresent(it -> kept.put(question.key(), it.value())));
        for (FileRow row : sheet.rows().all()) {
            if (mapped.answers().get(RowDecision.key(mapped, row.number())) != null) {
                RowDecision decision = sheet.decision(row);
                kept.put(ROW + row.hash(), (decision.includes() ? RowDecision.ENTRY : decision).name());
            }
        }
        for (RowGroups groups : sheet.selection().groups()) {
            // The only account or cost centre of a file counts as chosen, so that another one is asked about.
            Optional<Set<String>> chosen = sheet.selection()
                    .chosen(groups)
                    .or(() -> Optional.of(groups.distinct())
                            .filter(it -> it.size() == 1
                                    && groups.kind() != RowGroups.Kind.OTHER
                                    && !it.contains(RowGroups.BLANK)));
            kept.put(groups.key(), String.valueOf(chosen.isPresent()));
            chosen.ifPresent(values -> groups.distinct()
                    .forEach(it -> kept.put(valueKey(groups, it), String.valueOf(values.contains(it)))));
        }
        // Columns that nobody has chosen are asked about again.
        boolean open = mapping.openQuestions().stream().anyMatch(it -> it.key().startsWith(ColumnChoice.key("")));
        return open ? new Answers(kept) : new Answers(kept).with(columns(mapping));
    }

    /** A column that Hito did not propose may only have been empty, so it is considered again in the next file. */
    private static Answers columns(Mapping mapping) {
        MappedSheet mapped = mapping.sheet();
        List<@Nullable String> proposed =
                mapping.schema().proposeColumns(mapped.target(), mapped.sheet(), Answers.NONE);
        Map<String, String> columns = new HashMap<>();
        List<@Nullable String> fields = mapped.fieldKeys();
        for (int column = 0; column < fields.size(); column++) {
            String key = mapped.answerKey(COLUMN, Sheet.letter(column));
            columns.put(key, Objects.toString(fields.get(column), proposed.get(column) == null ? UNDECIDED : ""));
        }
        mapped.settledColumnQuestions().forEach(it -> columns.put(it, ColumnChoice.ASSIGNED));
        return new Answers(columns);
    }

    /** What the cells of this file have settled, which those of the next may leave open. */
    private static Map<String, String> notation(MappedSheet mapped) {
        Map<String, String> settled = new HashMap<>();
        for (ImportField field : mapped.target().fields()) {
            if (mapped.has(field.key()) && field.type() != ImportField.Type.TEXT) {
                boolean date = field.type() == ImportField.Type.DATE;
                ColumnFormat<?> format = date
                        ? mapped.dates(field.key()).order()
                        : mapped.numbers(field.key()).decimal();
                if (format.basis() == ColumnFormat.Basis.SETTLED) {
                    settled.put(
                            mapped.answerKey(
                                    date ? Answers.DATE_ORDER : Answers.DECIMAL,
                                    Sheet.letter(mapped.columns(field.key()).get(0))),
                            format.value().toString());
                }
            }
        }
        return settled;
    }

    /** The answers that the mapping already has come first, and so does what the file settles itself. */
    static Answers applyTo(Mapping mapping, Answers memory) {
        Answers given = mapping.answers();
        Mapping withColumns = mapping.with(memory.only(it -> it.startsWith(COLUMN) && !UNDECIDED.equals(memory.get(it)))
                .with(given));
        if (!withColumns.problems().isEmpty()) {
            return given;
        }
        Set<String> open = withColumns.openQuestions().stream()
                .filter(it -> it.choice() == Question.Choice.ONE)
                .map(Question::key)
                .collect(Collectors.toSet());
        Mapping answered = withColumns.with(memory.only(it -> open.contains(it)
                        || it.equals(RowSelection.LEGS)
                        || mapping.schema().isPreviewAnswer(it))
                .with(given));
        AccountingSheet sheet = ((AccountingSchema) mapping.schema()).content(answered.sheet());
        Map<String, String> rows = new HashMap<>();
        sheet.rows()
                .all()
                .forEach(row -> Optional.ofNullable(memory.get(ROW + row.hash()))
                        .ifPresent(it -> rows.put(RowDecision.key(answered.sheet(), row.number()), it)));
        List<RowGroups> asked = new ArrayList<>();
        for (RowGroups groups : sheet.selection().groups()) {
            if (Boolean.parseBoolean(memory.get(groups.key())) && asked.stream().noneMatch(groups::mirrors)) {
                String choice = choice(groups, memory);
                rows.put(groups.key(), choice);
                if (choice.equals(UNDECIDED)) {
                    asked.add(groups);
                }
            }
        }
        return new Answers(rows).with(answered.answers()).with(KEY, true);
    }

    private static String choice(RowGroups groups, Answers memory) {
        if (groups.distinct().stream().anyMatch(it -> memory.get(valueKey(groups, it)) == null)) {
            return UNDECIDED;
        }
        String chosen = groups.distinct().stream()
                .filter(it -> Boolean.parseBoolean(memory.get(valueKey(groups, it))))
                .collect(Collectors.joining(Question.SEPARATOR));
        return chosen.isEmpty() ? RowSelection.NONE : chosen;
    }

    private static String valueKey(RowGroups groups, String value) {
        return VALUE + DigestUtils.sha256Hex(groups.key() + " " + value);
    }
}
