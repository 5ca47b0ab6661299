package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the columns of an accounting file. A heading under {@code AccountingField.<NAME>.else}, such as "Nota", counts only if no
 * column has a usual heading of that field.
 */
final class AccountingColumns {

    /** Choosing the wrong one of several such columns changes no money, so Hito takes the first. */
    private static final Set<AccountingField> NOT_ASKED =
            Set.of(AccountingField.BALANCE, AccountingField.VOUCHER, AccountingField.CONTRIBUTOR);

    private static final Pattern NET_AMOUNT =
            Pattern.compile(".*\\b(net[oa]?|a pagar|pagado|girado|paid|payable|ejecutado|executed)\\b.*");
    private static final Pattern GROSS_AMOUNT =
            Pattern.compile(".*\\b(brut[oa]|gross|facturado|causado|invoiced)\\b.*");
    /** These rival only a column that lacks a usual heading. */
    private static final Pattern OTHER_AMOUNT = Pattern.compile(
            ".*\\b(presupuest(ad)?o|planeado|programado|planned|budget(ed)?|valor|vl?r|monto|importe|(sub)?total|base|amount|value)\\b.*");

    private static final Pattern DEBIT_OR_CREDIT =
            Pattern.compile("(notas? )?(de )?(debito|credito|debit|credit)s?( notes?)?");
    private static final Pattern CURRENCY_CODE = Pattern.compile("(?i)COP|USD|EUR");

    private final Sheet sheet;
    private final List<@Nullable String> recognised;
    private final Vocabulary<AccountingField> lesserHeadings;
    private final ChoiceWords sides;

    AccountingColumns(ImportTarget target, Sheet sheet, Vocabulary<AccountingField> lesserHeadings, ChoiceWords sides) {
        this.sheet = sheet;
        this.recognised = target.recognise(sheet);
        this.lesserHeadings = lesserHeadings;
        this.sides = sides;
    }

    List<@Nullable String> propose(Answers answers) {
        List<@Nullable String> keys = new ArrayList<>();
        recognised.forEach(it -> keys.add(AccountingField.CONTRIBUTOR.name().equals(it) ? it : null));
        for (AccountingField field : AccountingField.values()) {
            boolean assigned =
                    answers.only(it -> it.startsWith("column.")).values().containsValue(field.name());
            candidates(field).stream()
                    .filter(it -> isFree(it, field, answers, assigned))
                    .findFirst()
                    .ifPresent(it -> keys.set(it, field.name()));
        }
        return keys;
    }

    /** The user's own choice of a column takes the place of a guess. */
    private boolean isFree(int column, AccountingField field, Answers answers, boolean assigned) {
        String answer = answers.get("column." + Sheet.letter(column));
        return answer == null ? !assigned || usual(field).equals(List.of(column)) : answer.equals(field.name());
    }

    /** Two concepts are asked about only beside two dates, where they may belong to different tables. */
    List<ColumnChoice> choices(List<@Nullable String> proposed) {
        return Stream.of(AccountingField.values())
                .filter(it -> !NOT_ASKED.contains(it)
                        && (it != AccountingField.CONCEPT
                                || usual(AccountingField.DAY).size() > 1))
                .map(field -> {
                    List<Integer> candidates = candidates(field);
                    int taken = proposed.indexOf(field.name());
                    return ColumnChoice.between(
                            field.name(),
                            taken < 0 || candidates.isEmpty() || taken == candidates.get(0)
                                    ? candidates
                                    : List.of(taken));
                })
                .toList();
    }

    /** The best comes first. */
    private List<Integer> candidates(AccountingField field) {
        List<Integer> usual = usual(field);
        List<Integer> found =
                new ArrayList<>(usual.stream().filter(it -> holds(it, field)).toList());
        if (found.isEmpty() || field == AccountingField.AMOUNT) {
            columns()
                    .filter(it -> recognised.get(it) == null && mayHold(it, field) && holds(it, field))
                    .forEach(found::add);
        }
        if (field == AccountingField.AMOUNT && !found.isEmpty()) {
            columns()
                    .filter(it -> !found.contains(it)
                            && (hasNumbers(it, GROSS_AMOUNT) || (usual.isEmpty() && hasNumbers(it, OTHER_AMOUNT))))
                    .forEach(found::add);
        }
        return found.isEmpty() && field != AccountingField.BALANCE && field != AccountingField.VOUCHER
                ? usual.stream().limit(1).toList()
                : found;
    }

    private List<Integer> usual(AccountingField field) {
        return columns().filter(it -> field.name().equals(recognised.get(it))).toList();
    }

    private boolean mayHold(int column, AccountingField field) {
        String heading = sheet.header().get(column);
        boolean named = lesserHeadings.find(heading) == field;
        return switch (field) {
            case AMOUNT ->
                isOnlyColumnOfNumbers(column)
                        || (hasNumbers(column, NET_AMOUNT)
                                && AccountingField.AMOUNTS.stream().skip(1).noneMatch(this::has));
            case DAY -> NameNormaliser.of(heading).startsWith("fecha ");
            // "Transacción" can also head numbers or descriptions.
            case TYPE ->
                named
                        && has(AccountingField.AMOUNT)
                        && (values(column).allMatch(it -> sides.find(it).isPresent())
                                || values(column).map(NameNormaliser::of).anyMatch(DEBIT_OR_CREDIT.asMatchPredicate()));
            case CURRENCY -> values(column).allMatch(CURRENCY_CODE.asMatchPredicate());
            case DEBIT, CREDIT -> named && AccountingField.AMOUNTS.stream().noneMatch(this::has);
            case EXPENSE -> named && has(AccountingField.INCOME);
            case CONTRIBUTOR -> named && has(AccountingField.PAYEE) && has(AccountingField.PURPOSE);
            default -> named;
        };
    }

    /** Whatever its heading, if no other column is named as an amount. */
    private boolean isOnlyColumnOfNumbers(int column) {
        return AccountingField.AMOUNTS.stream().noneMatch(this::has)
                && columns()
                        .filter(it -> recognised.get(it) == null
                                && !sheet.column(it).stream().allMatch(Cell::blank)
                                && sheet.column(it).stream()
                                        .allMatch(cell -> cell.blank() || NumberColumn.isNumber(cell)))
                        .toList()
                        .equals(List.of(column))
                && lesserHeadings.find(sheet.header().get(column)) == null;
    }

    private boolean hasNumbers(int column, Pattern heading) {
        return heading.matcher(NameNormaliser.of(sheet.header().get(column))).matches()
                && sheet.column(column).stream().anyMatch(NumberColumn::isNumber);
    }

    private boolean holds(int column, AccountingField field) {
        List<String> values = values(column).toList();
        // A column that counts 1, 2, 3 numbers the rows of this file, and starts again in the next.
        return !values.isEmpty()
                && (field != AccountingField.VOUCHER
                        || IntStream.range(0, values.size())
                                .anyMatch(it -> !values.get(it).equals(String.valueOf(it + 1))));
    }

    /** Without blanks and zeros. */
    private Stream<String> values(int column) {
        return sheet.lines().stream()
                .map(it -> it.cell(column))
                .filter(it -> it.chars().anyMatch(letter -> letter != '0' && Character.isLetterOrDigit(letter)));
    }

    private boolean has(AccountingField field) {
        return recognised.contains(field.name());
    }

    private Stream<Integer> columns() {
        return IntStream.range(0, recognised.size()).boxed();
    }
}
