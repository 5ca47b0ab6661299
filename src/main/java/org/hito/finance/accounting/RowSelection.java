package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.springframework.util.StringUtils;

/** Asks which entries of an accounting file belong to the initiative, and applies the answers. */
final class RowSelection {

    static final String ALL = "ALL";

    /** The answer if a file has only values that were left out before. */
    static final String NONE = "NONE";

    /** Stands for a remembered answer that does not cover all values, so that the question is asked again. */
    static final String UNDECIDED = "?";

    static final String LEGS = "legs";

    private final Answers answers;
    private final List<FileRow> entries;
    private final List<RowGroups> groups;
    private final List<Question> questions = new ArrayList<>();
    private final Map<String, Set<String>> chosen = new HashMap<>();
    private final Map<Integer, Message> leftOut = new HashMap<>();

    /** @param debits whether the file has debits and credits, and not receipts and expenses */
    RowSelection(RowCells cells, List<FileRow> rows, boolean debits) {
        answers = cells.sheet().answers();
        entries = rows.stream().filter(FileRow::isEntry).toList();
        groups = RowGroups.in(cells, rows);
        groups.stream().filter(this::isAnswered).forEach(this::apply);
        List<RowGroups> asked = new ArrayList<>();
        for (RowGroups it : groups) {
            if (isAnswered(it) || (it.canChoose() && asked.stream().noneMatch(it::mirrors))) {
                asked.add(it);
                ask(it, cells);
            }
        }
        // A closing entry makes the two sides equal, although each payment appears once.
        CashTotal sum = CashTotal.of(remaining().stream()
                .filter(it -> !RowWording.isOfYearEnd(cells.text(it.line(), AccountingField.CONCEPT)))
                .toList());
        if (settled()
                && sum.net().signum() == 0
                && sum.gross().signum() > 0
                && (debits || (!cells.has(AccountingField.TYPE) && eachDayBalances()))) {
            askAboutLegs(sum);
        }
    }

    List<Question> questions() {
        return questions;
    }

    List<RowGroups> groups() {
        return groups;
    }

    /** Empty if there is no answer. */
    Optional<Set<String>> chosen(RowGroups among) {
        return Optional.ofNullable(chosen.get(among.key()));
    }

    /** Why the entry does not belong. Empty if it does. */
    Optional<Message> leftOut(FileRow entry) {
        return Optional.ofNullable(leftOut.get(entry.number()));
    }

    /** While a question is open, no row can be trusted. */
    boolean settled() {
        return questions.stream().noneMatch(Question::open);
    }

    private boolean isAnswered(RowGroups among) {
        return StringUtils.hasText(answers.get(among.key()));
    }

    private void apply(RowGroups among) {
        Set<String> values = question(among, Question.Choice.SEVERAL).allChosen().stream()
                .map(Question.Option::value)
                .collect(Collectors.toSet());
        if (!values.isEmpty()) {
            Set<String> kept = values.contains(ALL) ? among.distinct() : values;
            chosen.put(among.key(), kept);
            entries.stream()
                    .filter(it -> !kept.contains(among.of(it)))
                    .forEach(it -> leftOut.putIfAbsent(
                            it.number(), Message.of("accounting.left-out.NOT_CHOSEN", among.name(), among.of(it))));
        }
    }

    private void ask(RowGroups among, RowCells cells) {
        List<String> values = remaining().stream().map(among::of).distinct().toList();
        boolean needed = isAnswered(among)
                || (among.kind() != RowGroups.Kind.OTHER
                        && values.size() > 1
                        && !values.stream().allMatch(cells::isCashType));
        questions.add(question(among, needed ? Question.Choice.SEVERAL : Question.Choice.OPTIONAL));
    }

    private Question question(RowGroups among, Question.Choice choice) {
        List<RowGroups> alike = groups.stream()
                .filter(it -> it.equals(among) || it.mirrors(among))
                .toList();
        List<Question.Option> options = new ArrayList<>();
        entries.stream()
                .collect(Collectors.groupingBy(among::of, LinkedHashMap::new, Collectors.toList()))
                .forEach((value, rows) -> {
                    Message label = value.equals(RowGroups.BLANK)
                            ? Message.of("accounting.question.rows.blank")
                            : Message.text(
                                    alike.stream().map(it -> it.of(rows.get(0))).collect(Collectors.joining(" ")));
                    options.add(new Question.Option(
                            value,
                            Message.of(
                                    "accounting.question.rows.option",
                                    label,
                                    rows.size(),
                                    CashTotal.print(CashTotal.of(rows).gross()))));
                });
        String answer = answers.get(among.key());
        Stream.of(ALL, NONE)
                .filter(it -> it.equals(ALL) || it.equals(answer))
                .forEach(it -> options.add(new Question.Option(it, Message.of("accounting.question.rows." + it))));
        String text = among.kind() == RowGroups.Kind.ACCOUNT
                ? "accounting.question.rows.account"
                : "accounting.question.rows";
        return new Question(
                among.key(),
                Message.of(UNDECIDED.equals(answer) ? "accounting.question.rows.new" : text, among.name()),
                options,
                answer,
                choice);
    }

    private boolean eachDayBalances() {
        return remaining().stream().collect(Collectors.groupingBy(it -> String.valueOf(it.day()))).values().stream()
                .allMatch(it -> CashTotal.of(it).net().signum() == 0);
    }

    private void askAboutLegs(CashTotal sum) {
        Question question = Question.of(
                LEGS,
                Message.of("accounting.question.legs", CashTotal.print(sum.spent())),
                Stream.of(ALL, "RECEIVED", "SPENT")
                        .map(it -> new Question.Option(it, Message.of("accounting.question.legs." + it)))
                        .toList(),
                answers);
        questions.add(question);
        if (!question.open() && !ALL.equals(question.answer())) {
            remaining().stream()
                    .filter(it -> (it.cash().net().signum() < 0) != "SPENT".equals(question.answer()))
                    .forEach(it -> leftOut.put(it.number(), Message.of("accounting.left-out.OTHER_LEG")));
        }
    }

    private List<FileRow> remaining() {
        return entries.stream().filter(it -> !leftOut.containsKey(it.number())).toList();
    }
}
