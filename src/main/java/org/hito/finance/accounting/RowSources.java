package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.finance.accounting.FundingSourceMatcher.Named;
import org.hito.finance.accounting.FundingSourceMatcher.Pledge;
import org.hito.finance.accounting.FundingSourceMatcher.Source;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/** Finds the contribution or project of each row, and asks where the file names a funder or a currency that does not settle it. */
final class RowSources {

    static final String SOURCE = "source";
    static final String CURRENCY = NotationQuestions.CURRENCY;

    /** The answer for rows of several contributions, after which each row has a question of its own. */
    static final String EACH = "EACH";

    private static final String OF_ROW = "row";
    private static final int KEY_LENGTH = 12;

    private final RowCells cells;
    private final MappedSheet sheet;
    private final String layout;
    private final FundingSourceMatcher matcher;
    private final @Nullable Pledge fallback;
    private final List<Integer> unusedColumns;
    private final Map<String, Question> questions = new LinkedHashMap<>();

    RowSources(RowCells cells, FundingSourceMatcher matcher) {
        this.cells = cells;
        this.sheet = cells.sheet();
        this.layout = sheet.layout();
        this.matcher = matcher;
        this.fallback = matcher.pledge(sheet.answers().get(AccountingSchema.CONTRIBUTION))
                .orElse(null);
        this.unusedColumns = sheet.unusedColumns();
    }

    /** Those that the rows read so far have raised, answered or not. */
    List<Question> questions() {
        return List.copyOf(questions.values());
    }

    /** Empty if the answer was to leave out the rows of that name. */
    Optional<Source> of(FileRow row, Movement.Kind kind, Set<String> currencies) {
        Sheet.Line line = row.line();
        Named named = new Named(
                contributors(line, kind == Movement.Kind.SPENT),
                cells.text(line, AccountingField.PURPOSE),
                cells.has(AccountingField.PROJECT) ? cells.text(line, AccountingField.PROJECT) : null,
                currencies,
                !cells.saysYes(line, AccountingField.IN_KIND));
        Optional<Source> source = resolve(row, kind, named);
        source.ifPresent(it -> checkCurrency(line, it, currencies));
        return source;
    }

    /** Whether the key is that of an answer about the source of a single row. */
    static boolean isAboutOneRow(String key) {
        return key.startsWith(SOURCE + "." + OF_ROW);
    }

    AccountingRow.Funder funder(Sheet.Line line, Movement.Kind kind, Source source) {
        String words = NameNormaliser.of(cells.text(line, AccountingField.CONCEPT));
        boolean inColumn = !contributors(line, kind == Movement.Kind.SPENT).isEmpty();
        return matcher.pledge(Objects.toString(source.contribution(), null))
                .map(it -> new AccountingRow.Funder(it.contributor(), inColumn || it.isMentionedIn(words)))
                .orElse(new AccountingRow.Funder("", false));
    }

    private Optional<Source> resolve(FileRow row, Movement.Kind kind, Named named) {
        Sheet.Line line = row.line();
        Source source;
        try {
            source = matcher.resolve(kind, named, fallback);
        } catch (AccountingRowException unclear) {
            if (unclear.candidates().isEmpty()) {
                boolean namesNothing = named.contributors().isEmpty()
                        && Objects.toString(named.project(), "").isEmpty();
                Optional<Source> recorded = recorded(row);
                if (namesNothing && recorded.isPresent()) {
                    return recorded;
                }
                if (namesNothing && EACH.equals(sheet.answers().get(AccountingSchema.CONTRIBUTION))) {
                    return askAboutRow(
                            row, matcher.pledges().stream().filter(Pledge::cash).toList(), unclear);
                }
                throw unclear;
            }
            String written = Stream.concat(
                            named.contributors().stream(),
                            Stream.of(named.purpose(), Objects.toString(named.project(), "")))
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.joining(" · "));
            return ask(row, written, unclear.candidates(), unclear);
        }
        Pledge usual = fallback;
        if (usual == null || !named.contributors().isEmpty() || source.contribution() == null) {
            return Optional.of(source);
        }
        List<Pledge> others = mentioned(line, usual);
        if (others.isEmpty()) {
            return Optional.of(source);
        }
        String name = others.get(0).label();
        return ask(
                row,
                name,
                Stream.concat(others.stream(), Stream.of(usual)).toList(),
                new AccountingRowException("accounting.problem.other-funder", name));
    }

    /** The other pledges that a row names, although it has no column for that. */
    private List<Pledge> mentioned(Sheet.Line line, Pledge usual) {
        List<String> labels = Stream.concat(
                        unusedColumns.stream().map(line::cell), Stream.of(cells.text(line, AccountingField.PURPOSE)))
                .filter(it -> !it.isEmpty())
                .toList();
        String words = NameNormaliser.of(cells.text(line, AccountingField.CONCEPT) + " " + String.join(" ", labels));
        return matcher.pledges().stream()
                .filter(Pledge::cash)
                .filter(it -> it.mentionedLength(words) > usual.mentionedLength(words)
                        || (it.isLabelled(labels) && !usual.isLabelled(labels)))
                .toList();
    }

    private Optional<Source> ask(
            FileRow row, String written, List<Pledge> candidates, AccountingRowException unanswered) {
        String subject = DigestUtils.sha256Hex(NameNormaliser.of(written)).substring(0, KEY_LENGTH);
        String given = sheet.answers().get(sheet.answerKey(SOURCE, subject));
        Optional<Source> recorded = recorded(row);
        if (recorded.isPresent() && (given == null || given.equals(EACH))) {
            return recorded;
        }
        String answer = answer(
                        subject,
                        Message.of("accounting.question.source", written),
                        options(candidates, candidates.size() > 1))
                .orElseThrow(() -> unanswered);
        return answer.equals(EACH)
                ? askAboutRow(row, candidates, unanswered)
                : matcher.pledge(answer).map(Pledge::source);
    }

    private Optional<Source> askAboutRow(FileRow row, List<Pledge> candidates, AccountingRowException unanswered) {
        String answer = answer(
                        OF_ROW + row.hash().substring(0, KEY_LENGTH),
                        Message.of("accounting.question.source.row", String.valueOf(row.number()), row.text()),
                        options(candidates, false))
                .orElseThrow(() -> unanswered);
        return matcher.pledge(answer).map(Pledge::source);
    }

    /** A row that an earlier import recorded is not asked about. */
    private Optional<Source> recorded(FileRow row) {
        return matcher.recorded(layout, row.hash());
    }

    private static List<Question.Option> options(List<Pledge> candidates, boolean several) {
        List<Question.Option> options = new ArrayList<>();
        candidates.forEach(it -> options.add(new Question.Option(it.id().toString(), Message.text(it.label()))));
        options.add(new Question.Option(RowDecision.LEAVE_OUT.name(), Message.of("accounting.question.source.none")));
        if (several) {
            options.add(new Question.Option(EACH, Message.of("accounting.question.source.each")));
        }
        return options;
    }

    private Optional<String> answer(String subject, Message text, List<Question.Option> options) {
        return questions
                .computeIfAbsent(
                        sheet.answerKey(SOURCE, subject), key -> Question.of(key, text, options, sheet.answers()))
                .chosen()
                .map(Question.Option::value);
    }

    /** A title or a footnote may name a currency for another reason, so it is asked about. */
    private void checkCurrency(Sheet.Line line, Source source, Set<String> possible) {
        boolean fits = possible.contains(source.currency());
        String stated = cells.currency(line);
        if (fits && cells.statedCurrency() != null && !stated.equals(source.currency())) {
            Question question = questions.computeIfAbsent(
                    CURRENCY, key -> NotationQuestions.currencyOfNote(key, stated, source.currency(), sheet.answers()));
            fits = source.currency().equals(question.answer());
        }
        if (!fits) {
            throw new AccountingRowException("accounting.problem.currency", source.label(), source.currency());
        }
    }

    private List<String> contributors(Sheet.Line line, boolean expense) {
        List<String> texts = new ArrayList<>();
        sheet.columns(AccountingField.CONTRIBUTOR.name()).forEach(it -> texts.add(line.cell(it)));
        texts.removeIf(String::isEmpty);
        if (!expense && texts.isEmpty()) {
            texts.add(cells.thirdParty(line));
        }
        boolean namesPayees = cells.has(AccountingField.THIRD_PARTY) || cells.has(AccountingField.PAYEE);
        if (!expense || (cells.has(AccountingField.CONTRIBUTOR) && !namesPayees)) {
            texts.add(cells.text(line, AccountingField.TAX_ID));
        }
        texts.removeIf(String::isEmpty);
        return texts;
    }
}
