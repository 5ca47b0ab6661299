package org.hito.onboarding.workbook;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.finance.contribution.PledgeMatcher;
import org.hito.form.typed.DateRange;
import org.hito.platform.text.NameNormaliser;

/** Finds the pledges that a workbook names twice, on one sheet or on several. */
final class RepeatedPledges {

    private static final String AMOUNT = "amount";
    private static final String ON_TWO_SHEETS = "PLEDGE_ON_TWO_SHEETS";
    private static final PledgeMatcher<WorkbookRow> MATCHER =
            new PledgeMatcher<>(RepeatedPledges::purpose, it -> it.amount(AMOUNT), (commitment, cash) -> true);

    private static final Set<String> INSTALMENT = Set.of(
            "cuota",
            "desembolso",
            "pago",
            "giro",
            "tramo",
            "anticipo",
            "saldo",
            "instalment",
            "installment",
            "payment",
            "tranche");

    private record Pledge(WorkbookRow row, BigDecimal amount, List<String> words, Optional<DateRange> day) {

        static Pledge of(WorkbookRow row) {
            List<String> words = Stream.of(purpose(row).split(" "))
                    .filter(it -> !it.matches("(sub)?total|"))
                    .toList();
            return new Pledge(row, row.amount(AMOUNT), words, row.period("pledgedOn"));
        }

        /** Whether two or more consecutive ones of these smaller pledges add up to it. */
        boolean isSumOf(Stream<Pledge> others) {
            Set<BigDecimal> sums = new TreeSet<>(Set.of(BigDecimal.ZERO));
            BigDecimal sum = BigDecimal.ZERO;
            for (Pledge part :
                    others.filter(it -> it.amount.compareTo(amount) < 0).toList()) {
                sum = sum.add(part.amount);
                if (sums.contains(sum.subtract(amount))) {
                    return true;
                }
                sums.add(sum);
            }
            return false;
        }
    }

    private RepeatedPledges() {}

    /**
     * Finds an agreement beside its instalments on one sheet. Round amounts often add up by chance, so the parts must also
     * repeat its purpose, have its date or be worded as instalments.
     *
     * @param pledges of one contributor in one currency
     */
    static List<RowDoubt> sums(List<WorkbookRow> pledges) {
        List<Pledge> all = pledges.stream().map(Pledge::of).toList();
        return all.stream()
                .filter(whole -> Stream.<Predicate<Pledge>>of(
                                it -> it.words().containsAll(whole.words()),
                                it -> it.day().isPresent() && it.day().equals(whole.day()),
                                it -> it.words().stream().anyMatch(INSTALMENT::contains))
                        .anyMatch(related -> whole.isSumOf(all.stream()
                                .filter(it ->
                                        it.row().sheetNumber() == whole.row().sheetNumber())
                                .filter(related))))
                .map(it -> RowDoubt.of(
                        it.row(), "SUM_OF_PLEDGES", it.row().mapped().sheet().name()))
                .toList();
    }

    /** @param pledges of one contributor in one currency */
    static List<RowDoubt> identical(List<WorkbookRow> pledges) {
        Map<List<Object>, WorkbookRow> seen = new HashMap<>();
        List<RowDoubt> doubts = new ArrayList<>();
        for (WorkbookRow row : pledges) {
            WorkbookRow first = seen.putIfAbsent(terms(row), row);
            if (first != null) {
                doubts.add(RowDoubt.of(row, "REPEATED_ROW", first.place()));
            }
        }
        return doubts;
    }

    private static List<Object> terms(WorkbookRow row) {
        return List.of(
                row.amount(AMOUNT).stripTrailingZeros(),
                purpose(row),
                Stream.of("pledgedOn", "due", "from", "until").map(row::period).toList(),
                Stream.of("project", "inKind")
                        .map(row::text)
                        .map(NameNormaliser::of)
                        .toList());
    }

    /**
     * Compares the lists of the form with the dated pledges. A dated pledge prevails, because it has the due date.
     *
     * @param pledges of one contributor in one currency
     */
    static List<RowDoubt> acrossSheets(List<WorkbookRow> pledges) {
        List<WorkbookRow> dated = pledges.stream()
                .filter(it -> it.isIn(WorkbookRow.PLEDGES) && it.text("inKind").isEmpty())
                .toList();
        List<WorkbookRow> cash =
                pledges.stream().filter(it -> it.isIn(WorkbookRow.CASH)).toList();
        List<WorkbookRow> commitments =
                pledges.stream().filter(it -> it.isIn(WorkbookRow.COMMITMENTS)).toList();
        List<RowDoubt> doubts = compare(cash, dated);
        List<WorkbookRow> leftOut =
                doubts.stream().filter(RowDoubt::leavesOut).map(RowDoubt::row).toList();
        List<WorkbookRow> unreplaced = new ArrayList<>(commitments);
        // A cash row replaces one commitment, which must not count again once that row is left out.
        for (PledgeMatcher.Match<WorkbookRow> it : MATCHER.match(commitments, cash)) {
            unreplaced.remove(it.pledge());
            if (leftOut.contains(it.row())) {
                doubts.add(onTwoSheets(it.pledge(), dated.get(0)).asCertain());
            }
        }
        doubts.addAll(compare(unreplaced, dated));
        return doubts;
    }

    private static List<RowDoubt> compare(List<WorkbookRow> ofForm, List<WorkbookRow> dated) {
        List<RowDoubt> doubts = new ArrayList<>();
        List<WorkbookRow> unmatched = new ArrayList<>(dated);
        List<WorkbookRow> others = new ArrayList<>();
        for (WorkbookRow row : ofForm) {
            unmatched.stream()
                    .filter(it -> hasAmount(row, it.amount(AMOUNT)) && hasSameTerms(row, it))
                    .findFirst()
                    .ifPresentOrElse(
                            it -> {
                                unmatched.remove(it);
                                doubts.add(onTwoSheets(row, it).asCertain());
                            },
                            () -> others.add(row));
        }
        BigDecimal instalments =
                unmatched.stream().map(it -> it.amount(AMOUNT)).reduce(BigDecimal.ZERO, BigDecimal::add);
        for (WorkbookRow row : others) {
            unmatched.stream()
                    .filter(it -> hasAmount(row, it.amount(AMOUNT)))
                    .findFirst()
                    .map(it -> onTwoSheets(row, it))
                    .or(() -> unmatched.stream()
                            .findFirst()
                            .filter(it -> hasAmount(row, instalments))
                            .map(it -> RowDoubt.of(
                                    row, "SUM_OF_PLEDGES", it.mapped().sheet().name())))
                    .ifPresent(doubts::add);
        }
        return doubts;
    }

    /** Cash that was received stays instead of the dated pledge, because it also records the receipt. */
    private static RowDoubt onTwoSheets(WorkbookRow ofForm, WorkbookRow dated) {
        return ofForm.option("status").equals("RECEIVED")
                ? RowDoubt.of(dated, ON_TWO_SHEETS, ofForm.place())
                : RowDoubt.of(ofForm, ON_TWO_SHEETS, dated.place());
    }

    private static boolean hasAmount(WorkbookRow row, BigDecimal amount) {
        return row.amount(AMOUNT).compareTo(amount) == 0;
    }

    /** A commitment has no start, so its purpose identifies it. Cash must start with the pledge, and last until it is due. */
    private static boolean hasSameTerms(WorkbookRow ofForm, WorkbookRow dated) {
        LocalDate until = ofForm.period("until").map(DateRange::last).orElse(LocalDate.MIN);
        return dated.period("due").filter(it -> it.last().isAfter(until)).isEmpty()
                && (ofForm.isIn(WorkbookRow.COMMITMENTS)
                        ? purpose(ofForm).equals(purpose(dated))
                        : dated.text("project").isEmpty()
                                && ofForm.period("from")
                                        .map(DateRange::first)
                                        .equals(dated.period("pledgedOn").map(DateRange::first)));
    }

    private static String purpose(WorkbookRow row) {
        return NameNormaliser.of(row.text(row.isIn(WorkbookRow.COMMITMENTS) ? "description" : "purpose"));
    }
}
