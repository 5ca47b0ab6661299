package org.hito.history.web;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.EntryCheck;
import org.hito.audit.History.EntryRef;
import org.hito.audit.HistoryEntry;
import org.hito.platform.past.AsOfReader;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lets templates mark audit entries that were altered after they were written. They call it as
 * {@code @tamperedEntries}.
 */
@Component
public class TamperedEntries {

    private final EntryCheck check;
    private final AsOfReader asOfReader;

    TamperedEntries(EntryCheck check, AsOfReader asOfReader) {
        this.check = check;
        this.asOfReader = asOfReader;
    }

    /** Returns the flaw of each affected line, including lines that combine several entries. */
    public Map<HistoryEntry, Flaw> among(Collection<HistoryLine> lines) {
        Map<EntryRef, Flaw> found =
                flaws(lines.stream().flatMap(TamperedEntries::places).toList());
        Map<HistoryEntry, Flaw> changed = new HashMap<>();
        if (!found.isEmpty()) {
            lines.forEach(line -> places(line)
                    .flatMap(it -> Stream.ofNullable(found.get(it)))
                    .findFirst()
                    .ifPresent(it -> changed.put(line.entry(), it)));
        }
        return changed;
    }

    public @Nullable Flaw of(HistoryEntry entry) {
        EntryRef entryRef = new EntryRef(entry.stream(), entry.seq());
        return flaws(List.of(entryRef)).get(entryRef);
    }

    /** Returns the numbers of the entries that record which values of this entry were erased, and why. */
    public List<Long> erasures(HistoryEntry entry) {
        return asOfReader.now(() -> check.erasures(new EntryRef(entry.stream(), entry.seq())));
    }

    /** Always checks against the present, because the entry that records an erasure may be later than the as-of date. */
    Map<EntryRef, Flaw> flaws(Collection<EntryRef> places) {
        return asOfReader.now(() -> check.flaws(places));
    }

    private static Stream<EntryRef> places(HistoryLine line) {
        String stream = line.entry().stream();
        return Stream.concat(
                        Stream.of(line.entry().seq()), line.others().stream().map(HistoryLine.Other::seq))
                .map(it -> new EntryRef(stream, it));
    }
}
