package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Says what audit entries changed, from what to what. Most hold both values. Money is corrected by a new version, so its values come
 * from the entries that recorded the two versions. It redacts nothing, and is for auditors only.
 */
@Component
public class EntryChanges {

    /** An absent value is empty. */
    public record ChangedValue(String label, String before, String after) {
        public String line() {
            return label + ": " + (before.isEmpty() ? "—" : before) + " → " + (after.isEmpty() ? "—" : after);
        }
    }

    static final String REPLACED_BY = "replacedBy";

    private static final String ANNULLED = "annulled";
    private static final String PLEDGE = "contribution";
    private static final Set<String> PAYMENTS = Set.of(
            "actor.contribution-received",
            "actor.contribution-spent",
            "actor.contribution-refunded",
            "project.money-spent",
            "actor.service-paid");
    private static final Set<String> PAYMENT_IDS = Set.of("receipt", "expense", "payment");
    private static final Set<String> PLEDGES = Set.of(
            "actor.contribution-recorded",
            "actor.contribution-changed",
            "actor.contribution-corrected",
            "actor.contribution-rescheduled");
    private static final Set<String> PAYMENT_VALUES = Set.of(
            "moved",
            "day",
            "spentOn",
            "concept",
            "payee",
            "contractNumber",
            "invoiceNumber",
            "budgetLine",
            "spentFor",
            "paidAction",
            "documents");
    private static final Set<String> PLEDGE_VALUES = Set.of(
            "name",
            "amount",
            "currency",
            "purpose",
            "due",
            "from",
            "until",
            "signed",
            "pledgedOn",
            "project",
            "contributionSource",
            "inKind",
            "quantity",
            "unit",
            "valuation",
            "documents");

    private final History history;
    private final AuditEntryFormatter formatter;

    EntryChanges(History history, AuditEntryFormatter formatter) {
        this.history = history;
        this.formatter = formatter;
    }

    /** Loads the versions for all these entries together. */
    public Function<HistoryEntry, List<ChangedValue>> in(List<HistoryEntry> entries) {
        List<String> ids =
                entries.stream().flatMap(EntryChanges::versionIds).distinct().toList();
        List<HistoryEntry> versions = ids.isEmpty()
                ? List.of()
                : history.mentioning(
                        entries.stream().map(HistoryEntry::stream).distinct().toList(),
                        Stream.concat(PAYMENTS.stream(), PLEDGES.stream()).toList(),
                        ids);
        return entry -> formatter.changedLines(withBothValues(entry, versions).orElse(entry)).stream()
                .map(it -> new ChangedValue(it.label(), Objects.toString(it.before(), ""), it.after()))
                .toList();
    }

    private static Stream<String> versionIds(HistoryEntry entry) {
        Stream<String> keys = data(entry).get(REPLACED_BY) != null
                ? Stream.of(ANNULLED, REPLACED_BY)
                : Stream.of(PLEDGE).filter(it -> PLEDGES.contains(entry.event()));
        return keys.map(entry::text).filter(it -> !it.isEmpty());
    }

    private static Optional<HistoryEntry> withBothValues(HistoryEntry entry, List<HistoryEntry> versions) {
        if (PLEDGES.contains(entry.event())) {
            return versions.stream()
                    .filter(it -> PLEDGES.contains(it.event())
                            && it.seq() < entry.seq()
                            && it.text(PLEDGE).equals(entry.text(PLEDGE)))
                    .reduce((earlier, later) -> later)
                    .map(it -> compared(it, entry, PLEDGE_VALUES::contains));
        }
        // Early releases logged a payment without its id. The annulment repeats its amount and concept.
        HistoryEntry before = payment(entry.text(ANNULLED), versions).orElse(entry);
        // Beside "moved", the amount is that of the pledge.
        return payment(entry.text(REPLACED_BY), versions)
                .map(after -> compared(
                        before,
                        after,
                        key -> PAYMENT_VALUES.contains(key)
                                || (key.equals("amount") && after.text("moved").isEmpty())));
    }

    private static Optional<HistoryEntry> payment(String id, List<HistoryEntry> versions) {
        return versions.stream()
                .filter(it -> !id.isEmpty()
                        && PAYMENTS.contains(it.event())
                        && PAYMENT_IDS.stream().map(it::text).anyMatch(id::equals))
                .findFirst();
    }

    private static HistoryEntry compared(HistoryEntry before, HistoryEntry after, Predicate<String> keys) {
        Map<String, @Nullable Object> now = new HashMap<>(data(after));
        now.keySet().removeIf(it -> !keys.test(it) || !data(before).containsKey(it));
        return after.with(Map.of("before", data(before), "after", now));
    }

    private static Map<String, @Nullable Object> data(HistoryEntry entry) {
        return Objects.requireNonNullElse(entry.data(), Map.of());
    }
}
