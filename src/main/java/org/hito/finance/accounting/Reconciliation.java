package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.EntryOrigins.Origin;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;

/**
 * Matches the rows of an imported accounting spreadsheet with the receipts and expenses already in the ledger. Each row
 * and each entry is matched at most once, so two equal payments need two entries. The rules are applied from the
 * strictest to the loosest, and the order of the rows does not matter.
 */
final class Reconciliation {

    private static final Pattern LEADING_ZEROS = Pattern.compile("(?<!\\d)0+(?=\\d)");

    /**
     * An entry of the ledger.
     *
     * @param earlier its values before each correction
     * @param funder empty for a shared expense
     * @param transfer whether it is half of a transfer
     */
    record Recorded(
            UUID id, EntryValues values, List<EntryValues> earlier, Origin origin, String funder, boolean transfer) {
        boolean refund() {
            return values.amount().signum() < 0;
        }
    }

    /** @param differences empty if the row is already recorded */
    record Match(Recorded entry, List<AccountingField> differences) {}

    /** The values of a row or an entry, with their texts prepared for comparison. */
    private record Facts(
            EntryValues values, String concept, Set<String> payee, String invoice, Origin origin, String voucher) {

        static Facts of(EntryValues it, Origin origin) {
            return new Facts(
                    it,
                    NameNormaliser.of(it.concept()),
                    it.payee().isEmpty()
                            ? Set.of()
                            : Set.copyOf(List.of(
                                    NameNormaliser.withoutLegalForm(it.payee()).split(" "))),
                    code(it.invoiceNumber()),
                    origin,
                    code(origin.voucher()));
        }

        boolean sameLayout(Facts other) {
            return origin.layout().equals(other.origin.layout());
        }

        /** A bank and the books number one payment differently, so vouchers are compared only within a layout or a series such as "CE". */
        boolean otherVoucher(Facts other) {
            return !voucher.isEmpty()
                    && !other.voucher.isEmpty()
                    && !voucher.equals(other.voucher)
                    && (sameLayout(other) || (!series().isEmpty() && series().equals(other.series())));
        }

        private String series() {
            return voucher.replaceFirst("\\d.*", "");
        }

        boolean payeeFits(Facts other) {
            return payee.containsAll(other.payee) || other.payee.containsAll(payee);
        }

        boolean invoiceFits(Facts other) {
            return invoice.isEmpty() || other.invoice.isEmpty() || invoice.equals(other.invoice);
        }

        boolean sameTexts(Facts other) {
            return concept.equals(other.concept) && payee.equals(other.payee) && invoice.equals(other.invoice);
        }

        boolean sameInvoice(Facts other) {
            return !invoice.isEmpty() && invoice.equals(other.invoice) && payeeFits(other);
        }

        /** People word a concept differently from the books, so only the payee and the invoice tell payments apart. */
        boolean fits(Facts other) {
            return invoiceFits(other) && payeeFits(other);
        }

        boolean resembles(Facts other) {
            return fits(other) && (concept.equals(other.concept) || (!payee.isEmpty() && !other.payee.isEmpty()));
        }

        long daysFrom(Facts other) {
            return Math.abs(ChronoUnit.DAYS.between(values.day(), other.values.day()));
        }
    }

    private record Candidate(Recorded entry, Facts facts, boolean corrected) {}

    private final Map<AccountingRow, Facts> open = new LinkedHashMap<>();
    private final Map<AccountingRow, Match> matches = new HashMap<>();
    private final Set<AccountingRow> otherPayments = new HashSet<>();
    private final Set<UUID> taken = new HashSet<>();
    private final List<Recorded> entries;
    private final Set<Movement.Kind> kinds = new HashSet<>();
    private final NavigableSet<LocalDate> days = new TreeSet<>();

    /** @param annulled the entries that were annulled singly */
    Reconciliation(List<AccountingRow> rows, List<Recorded> recorded, List<Recorded> annulled) {
        rows.stream()
                .sorted(Comparator.comparing(AccountingRow::values, EntryValues.ORDER))
                .forEach(it -> {
                    open.put(it, Facts.of(it.values(), it.origin()));
                    kinds.add(it.values().kind());
                    days.add(it.values().day());
                });
        entries = recorded.stream()
                .sorted(Comparator.comparing(Recorded::values, EntryValues.ORDER)
                        .thenComparing(Recorded::id))
                .toList();
        List<Candidate> current = entries.stream()
                .map(it -> new Candidate(it, Facts.of(it.values(), it.origin()), false))
                .toList();
        List<Candidate> earlier = entries.stream()
                .flatMap(entry ->
                        entry.earlier().stream().map(it -> new Candidate(entry, Facts.of(it, entry.origin()), true)))
                .toList();

        Function<Facts, Object> payment = it -> List.of(it.values.day(), it.values.amount());
        List<BiPredicate<Facts, Facts>> samePayment =
                List.of(Facts::sameTexts, Facts::sameInvoice, Facts::resembles, Facts::fits);
        // Another payment matches only the entry that its own row created, so that confirming twice records it once.
        Function<Facts, Object> sameRow = it -> List.of(it.origin.rowHash(), payment.apply(it));
        pair(earlier, sameRow, Facts::sameLayout);
        pair(current, sameRow, Facts::sameLayout);
        open.keySet().stream()
                .filter(it -> it.decision() == RowDecision.OTHER_PAYMENT)
                .forEach(otherPayments::add);
        for (BiPredicate<Facts, Facts> rule : samePayment) {
            pair(current, payment, rule);
            pair(earlier, payment, rule);
        }
        pair(
                annulled.stream()
                        .flatMap(entry -> Stream.concat(Stream.of(entry.values()), entry.earlier().stream())
                                .map(it -> new Candidate(entry, Facts.of(it, entry.origin()), false)))
                        .toList(),
                payment,
                Facts::fits);
        pairAcrossSources(Stream.concat(current.stream(), earlier.stream()).toList(), Reconciliation::isSameRow);
        List<Candidate> returned = current.stream()
                .filter(it -> it.entry().refund() || it.entry().transfer())
                .toList();
        pairAcrossSources(returned, (row, it) -> RefundRows.namesFunder(row, it.entry()));
        pair(
                current,
                Facts::voucher,
                (row, entry) -> !row.voucher.isEmpty() && row.fits(entry) && covers(entry.values));
        // An earlier instalment of an invoice is outside the file's date range.
        pair(
                current,
                Facts::invoice,
                (row, entry) -> row.sameInvoice(entry)
                        && (covers(entry.values) || row.daysFrom(entry) <= LedgerEntry.NEAR_DAYS));
        // A refund or transfer of the row's own day and contribution is likelier than an equal payment of another day.
        pairAcrossSources(
                returned,
                (row, it) -> RefundRows.namesNobody(row, it.entry())
                        && row.values().day().equals(it.entry().values().day())
                        && Objects.equals(
                                row.values().contribution(), it.entry().values().contribution()));
        pair(current, it -> it.values.day(), Facts::resembles);
        pair(
                current,
                it -> it.values.amount(),
                (row, entry) ->
                        !row.sameLayout(entry) && row.fits(entry) && row.daysFrom(entry) <= LedgerEntry.NEAR_DAYS);
        pairAcrossSources(returned, (row, it) -> RefundRows.namesNobody(row, it.entry()));
        pairAcrossSources(current, this::isOnOtherAgreement);
    }

    /** A bank statement does not say to which of a funder's contributions a payment belongs. */
    private boolean isOnOtherAgreement(AccountingRow row, Candidate candidate) {
        Facts facts = Objects.requireNonNull(open.get(row));
        Facts entry = candidate.facts();
        return row.isOfFunderOf(candidate.entry())
                && isSamePayment(facts.values, entry.values)
                && !facts.sameLayout(entry)
                && !facts.otherVoucher(entry)
                && facts.fits(entry);
    }

    private static boolean isSamePayment(EntryValues row, EntryValues entry) {
        return row.kind() == entry.kind()
                && row.day().equals(entry.day())
                && row.amount().compareTo(entry.amount()) == 0;
    }

    /** Whether an earlier import recorded this row. Members who pay the same dues may share a voucher. */
    private static boolean isSameRow(AccountingRow row, Candidate candidate) {
        Facts entry = candidate.facts();
        String voucher = code(row.origin().voucher());
        boolean sameFunder = !row.funder().named() || row.isOfFunderOf(candidate.entry());
        return isSamePayment(row.values(), entry.values)
                && row.origin().layout().equals(entry.origin.layout())
                && (row.origin().rowHash().equals(entry.origin.rowHash())
                        || (sameFunder && !voucher.isEmpty() && voucher.equals(entry.voucher)));
    }

    /** The rows without an entry, in the order in which they are to be recorded. */
    List<AccountingRow> newRows() {
        return List.copyOf(open.keySet());
    }

    Map<AccountingRow, Match> matches() {
        return matches;
    }

    /** The entries without a row, within the dates of the file and of the kinds that it contains. Few files have rows for refunds and transfers. */
    List<Recorded> missing() {
        return entries.stream()
                .filter(it -> !taken.contains(it.id())
                        && it.values().amount().signum() > 0
                        && !it.transfer()
                        && covers(it.values()))
                .toList();
    }

    private boolean covers(EntryValues entry) {
        return kinds.contains(entry.kind()) && days.floor(entry.day()) != null && days.ceiling(entry.day()) != null;
    }

    /** A row that names only a project also matches an expense that was charged to one of the project's contributions. */
    private void pair(List<Candidate> candidates, Function<Facts, Object> key, BiPredicate<Facts, Facts> rule) {
        pair(candidates, key, rule, it -> Arrays.asList(it.contribution(), it.project()));
        pair(
                candidates,
                key,
                (row, entry) -> row.values.contribution() == null && rule.test(row, entry),
                it -> Arrays.asList(it.project(), it.currency()));
    }

    private void pair(
            List<Candidate> candidates,
            Function<Facts, Object> key,
            BiPredicate<Facts, Facts> rule,
            Function<EntryValues, Object> source) {
        Function<Facts, Object> group = it -> List.of(it.values.kind(), source.apply(it.values), key.apply(it));
        Map<Object, List<Candidate>> groups = candidates.stream()
                .filter(it -> !taken.contains(it.entry().id()))
                .collect(Collectors.groupingBy(it -> group.apply(it.facts())));
        for (AccountingRow row : newRows()) {
            Facts facts = Objects.requireNonNull(open.get(row));
            groups.getOrDefault(group.apply(facts), List.of()).stream()
                    .filter(it -> !taken.contains(it.entry().id())
                            && !otherPayments.contains(row)
                            && !facts.otherVoucher(it.facts())
                            && rule.test(facts, it.facts()))
                    .min(Comparator.comparingLong(it -> facts.daysFrom(it.facts())))
                    .ifPresent(it -> match(row, facts, it));
        }
    }

    /** Matches equal amounts, whatever their contribution or project. */
    private void pairAcrossSources(List<Candidate> candidates, BiPredicate<AccountingRow, Candidate> rule) {
        Function<EntryValues, Object> amount = it -> List.of(it.amount().abs(), it.currency());
        Map<Object, List<Candidate>> groups =
                candidates.stream().collect(Collectors.groupingBy(it -> amount.apply(it.facts().values)));
        for (AccountingRow row : newRows()) {
            Facts facts = Objects.requireNonNull(open.get(row));
            groups.getOrDefault(amount.apply(row.values()), List.of()).stream()
                    .filter(it ->
                            !taken.contains(it.entry().id()) && !otherPayments.contains(row) && rule.test(row, it))
                    .min(Comparator.comparingLong(it -> facts.daysFrom(it.facts())))
                    .ifPresent(it -> match(row, facts, it));
        }
    }

    private void match(AccountingRow row, Facts facts, Candidate candidate) {
        open.remove(row);
        taken.add(candidate.entry().id());
        matches.put(row, new Match(candidate.entry(), differences(facts, candidate)));
    }

    /** A text that only one side has is no difference, unless a correction has changed it. The same goes for the concept. */
    private static List<AccountingField> differences(Facts row, Candidate matched) {
        EntryValues file = row.values;
        EntryValues hito = matched.entry().values();
        List<AccountingField> fields = new ArrayList<>();
        if (!file.day().equals(hito.day())) {
            fields.add(AccountingField.DAY);
        }
        BigDecimal paid =
                file.kind() == hito.kind() ? hito.amount() : hito.amount().negate();
        if (file.amount().compareTo(paid) != 0) {
            fields.add(AccountingField.AMOUNT);
        }
        // The accounts have their own words for a refund or a transfer, and may keep both sides in one account.
        if (matched.entry().refund() || matched.entry().transfer()) {
            return fields;
        }
        if (file.contribution() != null && !file.contribution().equals(hito.contribution())) {
            fields.add(AccountingField.CONTRIBUTOR);
        } else if (!Objects.equals(file.project(), hito.project())) {
            fields.add(AccountingField.PROJECT);
        }
        Map<AccountingField, Function<EntryValues, String>> texts = new EnumMap<>(Map.of(
                AccountingField.CONCEPT, EntryValues::concept,
                AccountingField.PAYEE, EntryValues::payee,
                AccountingField.INVOICE, EntryValues::invoiceNumber,
                AccountingField.CONTRACT, EntryValues::contractNumber,
                AccountingField.BUDGET_LINE, EntryValues::budgetLine));
        texts.forEach((field, text) -> {
            String inFile = code(text.apply(file));
            String inHito = code(text.apply(hito));
            boolean corrected = matched.corrected() && !inHito.equals(code(text.apply(matched.facts().values)));
            boolean compared = field != AccountingField.CONCEPT && field != AccountingField.PAYEE && !inHito.isEmpty();
            if (!inFile.isEmpty() && !inFile.equals(inHito) && (corrected || compared)) {
                fields.add(field);
            }
        });
        return fields;
    }

    /** "FE-012" and "fe 12" are one number. */
    private static String code(String text) {
        return LEADING_ZEROS.matcher(NameNormaliser.of(text).replace(" ", "")).replaceAll("");
    }
}
