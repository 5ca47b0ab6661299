package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Defines the columns of an imported accounting file, and the questions that the user must answer where the file is
 * ambiguous.
 */
final class AccountingSchema implements ImportSchema {

    /** The contribution for rows that name no source. */
    static final String CONTRIBUTION = "contribution";

    /** What the rows of a file without a type column are. */
    static final String AMOUNTS = "amounts";

    /** Whether a debit is a receipt or an expense. That depends on the account from which the file was exported. */
    static final String DEBIT = "debit";

    static final String SIGNED = "SIGNED";
    static final String SUBTITLES = "SUBTITLES";

    private static final List<Set<AccountingField>> LAYOUTS = List.of(
            Set.of(AccountingField.AMOUNT),
            Set.of(AccountingField.INCOME, AccountingField.EXPENSE),
            Set.of(AccountingField.DEBIT, AccountingField.CREDIT));

    private final FundingSourceMatcher fundingSourceMatcher;
    private final ImportTarget target;
    private final ChoiceWords sides;
    private final ChoiceWords categories;

    private final Vocabulary<AccountingField> lesserHeadings = new Vocabulary<>();
    private final boolean inWorkbook;
    private @Nullable AccountingSheet lastRead;

    /** @param inWorkbook whether doubtful rows are asked about with the columns, because a workbook's preview asks nothing */
    AccountingSchema(MessageSource texts, FundingSourceMatcher fundingSourceMatcher, boolean inWorkbook) {
        this.inWorkbook = inWorkbook;
        for (AccountingField field : AccountingField.values()) {
            lesserHeadings.add(field, Vocabulary.words(texts, Message.of(field).key() + ".else"));
        }
        this.fundingSourceMatcher = fundingSourceMatcher;
        this.target = new ImportTarget(
                "movements",
                Message.of("ledger.title"),
                Stream.of(AccountingField.values()).map(AccountingField::field).toList(),
                Vocabulary.of(texts, AccountingField.class).map(AccountingField::name));
        // The type decides the sign of an amount, so a bank's own words, such as "Notas crédito", are asked about.
        this.sides = ChoiceWords.of(texts, EntrySide.class).withoutPlurals();
        this.categories = ChoiceWords.of(texts, ExpenseCategory.class);
    }

    /** The questions and the rows of one mapping share a reading, because it compares all rows with each other. */
    AccountingSheet content(MappedSheet sheet) {
        AccountingSheet content = lastRead;
        if (content == null || !content.cells().sheet().equals(sheet)) {
            content = new AccountingSheet(sheet, this);
            lastRead = content;
        }
        return content;
    }

    FundingSourceMatcher sources() {
        return fundingSourceMatcher;
    }

    @Nullable
    EntrySide side(String written) {
        return sides.find(written, EntrySide.class);
    }

    @Nullable
    ExpenseCategory category(String written) {
        return categories.find(written, ExpenseCategory.class);
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(target);
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget movements, Sheet sheet, Answers answers) {
        return new AccountingColumns(movements, sheet, lesserHeadings, sides).propose(answers);
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget movements, Sheet sheet, List<@Nullable String> proposed) {
        return new AccountingColumns(movements, sheet, lesserHeadings, sides).choices(proposed);
    }

    @Override
    public boolean isPreviewAnswer(String key) {
        return Stream.of(
                        RowDecision.KEY,
                        RowSources.SOURCE,
                        RowSources.CURRENCY,
                        AccountantsTotal.KEY,
                        RememberedAnswers.KEY)
                .anyMatch(it -> key.equals(it) || key.startsWith(it + "."));
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        long layouts = LAYOUTS.stream()
                .filter(layout -> layout.stream().anyMatch(it -> sheet.has(it.name())))
                .count();
        return layouts == 1 ? List.of() : List.of(Message.of("accounting.problem.amount-columns"));
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        List<Question> questions = new ArrayList<>();
        if (sheet.has(AccountingField.AMOUNT.name()) && !sheet.has(AccountingField.TYPE.name())) {
            questions.add(amounts(sheet));
        }
        if (hasDebits(sheet)) {
            questions.add(question(sheet, DEBIT, "RECEIVED", "SPENT"));
        }
        if (!sheet.has(AccountingField.CONTRIBUTOR.name())
                && !fundingSourceMatcher.pledges().isEmpty()) {
            List<Question.Option> options = new ArrayList<>();
            fundingSourceMatcher
                    .pledges()
                    .forEach(it -> options.add(new Question.Option(it.id().toString(), Message.text(it.label()))));
            options.add(new Question.Option("NONE", Message.of("accounting.question.contribution.NONE")));
            if (fundingSourceMatcher.pledges().size() > 1) {
                options.add(new Question.Option(RowSources.EACH, Message.of("accounting.question.source.each")));
            }
            questions.add(Question.of(
                    CONTRIBUTION, Message.of("accounting.question.contribution"), options, sheet.answers()));
        }
        if (sheet.has(AccountingField.DAY.name()) && problems(sheet).isEmpty()) {
            AccountingSheet content = content(sheet);
            content.cells().convertedDates().question().ifPresent(questions::add);
            questions.addAll(TypeWords.questions(content.cells(), content.rows().all(), this));
            questions.addAll(content.selection().questions());
            if (inWorkbook) {
                content.rows().all().stream()
                        .flatMap(it -> content.doubt(it).stream())
                        .distinct()
                        .forEach(questions::add);
            }
        }
        return questions;
    }

    private Question amounts(MappedSheet sheet) {
        return Set.copyOf(sideSubtitles(sheet.sheet()).values()).size() > 1
                ? question(sheet, AMOUNTS, SUBTITLES, SIGNED, "RECEIVED", "SPENT")
                : question(sheet, AMOUNTS, SIGNED, "RECEIVED", "SPENT");
    }

    /** The subtitles that begin with a word such as "Ingresos" or "Gastos", by row number. */
    NavigableMap<Integer, EntrySide> sideSubtitles(Sheet sheet) {
        NavigableMap<Integer, EntrySide> subtitles = new TreeMap<>();
        Stream.concat(sheet.skipped().stream(), sheet.lines().stream())
                .filter(line -> line.cells().stream().allMatch(it -> it.isEmpty() || it.equals(line.words())))
                .forEach(line -> Optional.ofNullable(side(line.words().split(" ", 2)[0]))
                        .filter(it -> it == EntrySide.INCOME || it == EntrySide.EXPENSE)
                        .ifPresent(it -> subtitles.put(line.number(), it)));
        return subtitles;
    }

    boolean hasDebits(MappedSheet sheet) {
        return sheet.has(AccountingField.DEBIT.name())
                || sheet.has(AccountingField.CREDIT.name())
                || (sheet.has(AccountingField.AMOUNT.name())
                        && cells(sheet, AccountingField.TYPE)
                                .map(it -> side(it.text()))
                                .anyMatch(it -> it == EntrySide.DEBIT || it == EntrySide.CREDIT));
    }

    private static Stream<Cell> cells(MappedSheet sheet, AccountingField field) {
        return sheet.sheet().lines().stream().map(it -> sheet.cell(it, field.name()));
    }

    private static Question question(MappedSheet sheet, String key, String... options) {
        String text = "accounting.question." + key;
        return Question.of(
                key,
                Message.of(text),
                Stream.of(options)
                        .map(it -> new Question.Option(it, Message.of(text + "." + it)))
                        .toList(),
                sheet.answers());
    }

    @Override
    public boolean holdsAmounts(ImportTarget movements, String field) {
        return true;
    }

    @Override
    public boolean restoresDates(ImportTarget movements) {
        return true;
    }

    @Override
    public boolean reviewsStruckOutRows() {
        return true;
    }
}
