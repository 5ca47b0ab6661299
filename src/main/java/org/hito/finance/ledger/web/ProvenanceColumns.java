package org.hito.finance.ledger.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The last columns of one ledger export: who recorded each entry, and on what evidence. A page without export runs no query for them. */
final class ProvenanceColumns {

    private record Batch(Map<UUID, PersonView> recorders, Map<UUID, EntryOrigins.Origin> origins) {}

    private final People people;
    private final EntryOrigins origins;
    private final Map<UUID, SingletonSupplier<Batch>> batches = new HashMap<>();

    ProvenanceColumns(People people, EntryOrigins origins) {
        this.people = people;
        this.origins = origins;
    }

    /** Notes that these entries were read together, so that their details are too. */
    List<LedgerEntry> register(List<LedgerEntry> entries) {
        List<UUID> ids = entries.stream().map(LedgerEntry::id).toList();
        List<UUID> recorders = entries.stream()
                .flatMap(it -> Stream.ofNullable(it.recordedBy()))
                .distinct()
                .toList();
        SingletonSupplier<Batch> batch = SingletonSupplier.of(() -> new Batch(people.all(recorders), origins.of(ids)));
        ids.forEach(it -> batches.put(it, batch));
        return entries;
    }

    void addTo(RecordList<LedgerEntry> list) {
        list.text("enteredBy", this::recorder).exportOnly();
        list.flag("hasEvidence", it -> !it.evidence().isEmpty()).exportOnly();
        list.text(
                        "voucher",
                        it -> batch(it)
                                .origins()
                                .getOrDefault(it.id(), EntryOrigins.Origin.NONE)
                                .voucher())
                .exportOnly();
    }

    private @Nullable String recorder(LedgerEntry entry) {
        return Optional.ofNullable(entry.recordedBy())
                .map(batch(entry).recorders()::get)
                .map(PersonView::displayName)
                .orElse(null);
    }

    private Batch batch(LedgerEntry entry) {
        return Objects.requireNonNull(batches.get(entry.id())).obtain();
    }
}
