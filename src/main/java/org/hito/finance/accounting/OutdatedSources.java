package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.Movement;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Finds the contributions that an import remembers from earlier files, but must ask about again. */
@Component
class OutdatedSources {

    /** @param contradicted the contributions of rows that the ledger has on another one */
    private record Rows(List<EntryValues> added, Set<UUID> contradicted) {
        List<EntryValues> addedTo(Contribution contribution) {
            return added.stream()
                    .filter(it -> contribution.id().equals(it.contribution()))
                    .toList();
        }
    }

    private final Contributions contributions;
    private final RecordedEntries entries;
    private final MessageSource texts;

    OutdatedSources(Contributions contributions, RecordedEntries entries, MessageSource texts) {
        this.contributions = contributions;
        this.entries = entries;
        this.texts = texts;
    }

    /** The memory without those answers. An answer about a single row stays true. */
    Answers removeFrom(Answers memory, UUID initiative, Mapping mapping) {
        List<Contribution> all = contributions.of(initiative);
        List<Contribution> remembered = all.stream()
                .filter(it -> !without(memory, List.of(it)).equals(memory))
                .toList();
        if (remembered.isEmpty()) {
            return memory;
        }
        Rows rows = compare(initiative, mapping.with(RememberedAnswers.applyTo(mapping, memory)));
        return without(
                memory,
                remembered.stream()
                        .filter(it -> rows.contradicted().contains(it.id()) || isDoubtful(it, all, rows.addedTo(it)))
                        .toList());
    }

    /** A file that adds nothing to a contribution raises no doubt about it. */
    private boolean isDoubtful(Contribution it, List<Contribution> all, List<EntryValues> added) {
        return !added.isEmpty()
                && (siblings(it, all).anyMatch(other -> isNewer(other, it) || couldTake(other, added))
                        || exceedsOutstanding(it, added)
                        || belongsToOlder(it, all, added));
    }

    private static Answers without(Answers memory, List<Contribution> outdated) {
        Set<String> ids = outdated.stream().map(it -> it.id().toString()).collect(Collectors.toSet());
        return memory.only(key -> RowSources.isAboutOneRow(key) || !ids.contains(memory.get(key)));
    }

    /** The funder's other contributions that could pay the same rows. */
    private static Stream<Contribution> siblings(Contribution it, List<Contribution> all) {
        return all.stream()
                .filter(other ->
                        !other.id().equals(it.id()) && other.organisation().equals(it.organisation()))
                .filter(other -> other.cash() == it.cash()
                        && other.currency().equals(it.currency())
                        && Objects.equals(other.project(), it.project()));
    }

    private static boolean isNewer(Contribution other, Contribution it) {
        return Comparator.comparing(Contribution::day)
                        .thenComparing(Contribution::promisedAt)
                        .compare(other, it)
                >= 0;
    }

    /** Two agreements can run side by side, and one month's file may have had rows of only one. */
    private static boolean couldTake(Contribution other, List<EntryValues> rows) {
        return other.outstanding().signum() > 0
                || (other.unspent().signum() > 0 && rows.stream().anyMatch(row -> row.kind() == Movement.Kind.SPENT));
    }

    private static boolean exceedsOutstanding(Contribution it, List<EntryValues> rows) {
        return rows.stream()
                        .filter(row -> row.kind() == Movement.Kind.RECEIVED)
                        .map(EntryValues::amount)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .compareTo(it.outstanding())
                > 0;
    }

    /** An earlier month's file may be imported after a later one, and an answer says nothing about the days before it. */
    private boolean belongsToOlder(Contribution it, List<Contribution> all, List<EntryValues> rows) {
        if (siblings(it, all).findAny().isEmpty()) {
            return false;
        }
        LocalDate latest = contributions.movements(it.id()).stream()
                .map(Movement::day)
                .max(Comparator.naturalOrder())
                .orElse(it.day());
        return rows.stream().anyMatch(row -> row.day().isBefore(latest));
    }

    /** None while the file cannot be read. Its own step then says why. */
    private Rows compare(UUID initiative, Mapping mapping) {
        if (!mapping.problems().isEmpty()
                || mapping.sheet().sheet().lines().isEmpty()
                || mapping.sheet().sheet().lines().size() > AccountingFileReader.MAX_ROWS) {
            return new Rows(List.of(), Set.of());
        }
        AccountingFileReader file =
                new AccountingFileReader(mapping.sheet(), (AccountingSchema) mapping.schema(), texts);
        RecordedEntries.Ledger ledger = entries.of(initiative);
        Reconciliation reconciliation = new Reconciliation(file.rows(), ledger.current(), ledger.annulled());
        List<AccountingRow> elsewhere = reconciliation.matches().entrySet().stream()
                .filter(it -> it.getValue().differences().contains(AccountingField.CONTRIBUTOR))
                .map(Map.Entry::getKey)
                .toList();
        return new Rows(
                reconciliation.newRows().stream().map(AccountingRow::values).toList(),
                elsewhere.stream()
                        .flatMap(it -> Stream.ofNullable(it.values().contribution()))
                        .collect(Collectors.toSet()));
    }
}
