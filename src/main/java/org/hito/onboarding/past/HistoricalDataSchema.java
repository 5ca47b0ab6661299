package org.hito.onboarding.past;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.results.importing.GroupChoice;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.LocalNotation;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Recognises the sheets and columns that hold an initiative's historical data in an uploaded workbook. The sheet of receipts
 * and expenses is read like an accounting file.
 */
public final class HistoricalDataSchema implements ImportSchema {

    private final ImportSchema ledger;
    private final MessageSource texts;
    private final ImportTarget ledgerTarget;
    private final Map<String, PastSheet> kinds = new HashMap<>();
    private final Map<String, ChoiceWords> choices = new HashMap<>();
    private final List<ImportTarget> targets = new ArrayList<>();
    private final Vocabulary<String> names = new Vocabulary<>();

    HistoricalDataSchema(ImportSchema ledger, MessageSource texts) {
        this.ledger = ledger;
        this.texts = texts;
        this.ledgerTarget = ledger.targets().get(0);
        for (PastSheet kind : PastSheet.values()) {
            Vocabulary<String> headings = new Vocabulary<>();
            kind.columns()
                    .forEach(it -> headings.add(
                            it.key(), Vocabulary.words(texts, kind.label(it).key())));
            kind.columns()
                    .forEach(it -> headings.add(
                            it.key(), Vocabulary.words(texts, kind.label(it).key() + ".also")));
            List<ImportField> fields = kind.columns().stream()
                    .map(it -> new ImportField(
                            it.key(), kind.label(it), it.type(), it.required() && it.choices() == null, false))
                    .toList();
            kinds.put(kind.key(), kind);
            for (HistoricalSheetColumn column : kind.columns()) {
                Class<? extends Enum<?>> type = column.choices();
                if (type != null) {
                    choices.put(kind.key() + "." + column.key(), ChoiceWords.of(texts, type));
                }
            }
            add(
                    new ImportTarget(kind.key(), Message.of(kind), fields, headings),
                    Message.of(kind).key() + ".also");
        }
        add(ledgerTarget, "past.movements.also");
    }

    private void add(ImportTarget target, String synonyms) {
        targets.add(target);
        names.add(target.key(), Vocabulary.words(texts, target.label().key()))
                .add(target.key(), Vocabulary.words(texts, synonyms));
    }

    @Override
    public List<ImportTarget> targets() {
        return List.copyOf(targets);
    }

    /** Whether it is a sheet of the template that nobody has filled in. */
    public boolean isEmptyTemplate(Sheet sheet) {
        return sheet.lines().isEmpty() && names.find(sheet.name()) != null;
    }

    public boolean holds(MappedSheet sheet) {
        return targets.stream().anyMatch(it -> it.key().equals(sheet.target().key()));
    }

    public boolean isLedger(MappedSheet sheet) {
        return sheet.target().key().equals(ledgerTarget.key());
    }

    /** The unused columns, such as a city, that may divide the values of one indicator. */
    public List<Integer> groupColumns(MappedSheet sheet) {
        PastSheet kind = kinds.get(sheet.target().key());
        return kind == PastSheet.MEASUREMENTS || kind == PastSheet.TARGETS
                ? GroupChoice.columns(sheet, texts)
                : List.of();
    }

    /** The name decides if the sheet has one of ours. Otherwise it needs every required column, because a guess would misread it. */
    @Override
    public Optional<ImportTarget> proposeTarget(Sheet sheet) {
        String named = names.find(sheet.name());
        return targets.stream()
                .filter(it -> it.key().equals(named) && it.headings().count(sheet.header()) > 1)
                .findFirst()
                .or(() -> targets.stream()
                        .filter(it -> isComplete(it, sheet) && it.headings().count(sheet.header()) > 2)
                        .max(Comparator.comparingInt(
                                        (ImportTarget it) -> it.headings().count(sheet.header()))
                                .thenComparingInt(it -> -it.fields().size())));
    }

    /** Whether the sheet has all required columns of the target. */
    public static boolean isComplete(ImportTarget target, Sheet sheet) {
        List<@Nullable String> found = target.recognise(sheet);
        return target.fields().stream().filter(ImportField::required).allMatch(it -> found.contains(it.key()));
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return kinds.containsKey(target.key())
                ? target.recognise(sheet)
                : ledger.proposeColumns(target, sheet, answers);
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return kinds.containsKey(target.key()) ? List.of() : ledger.columnChoices(target, sheet, proposed);
    }

    /** A required choice without a column is asked once for all rows. */
    @Override
    public List<Question> questions(MappedSheet sheet) {
        PastSheet kind = kinds.get(sheet.target().key());
        if (kind == null) {
            return ledger.questions(sheet);
        }
        return kind.columns().stream()
                .filter(it -> it.required() && it.choices() != null && !sheet.has(it.key()))
                .map(it -> Question.of(
                        answerKey(kind, it),
                        Message.of("past.question", kind.label(it)),
                        it.options().stream().map(Question.Option::of).toList(),
                        sheet.answers()))
                .toList();
    }

    @Override
    public @Nullable ChoiceWords choices(ImportTarget target, String field) {
        return choices.get(target.key() + "." + field);
    }

    static String answerKey(PastSheet kind, HistoricalSheetColumn column) {
        return "all." + kind.key() + "." + column.key();
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        return isLedger(sheet) ? ledger.problems(sheet) : List.of();
    }

    @Override
    public boolean holdsAmounts(ImportTarget target, String field) {
        return !field.equals("progress");
    }

    /** Only the values of indicators can. All other numbers are money or percentages of progress. */
    @Override
    public boolean mayHaveThreeDecimals(MappedSheet sheet, String field) {
        return sheet.target().field("unit").isPresent()
                && sheet.columns(field).stream()
                        .anyMatch(it ->
                                LocalNotation.mayHaveThreeDecimals(sheet.sheet().column(it)));
    }

    @Override
    public boolean restoresDates(ImportTarget target) {
        return !kinds.containsKey(target.key());
    }
}
