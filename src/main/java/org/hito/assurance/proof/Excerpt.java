package org.hito.assurance.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.audit.HistoryEntry;

/**
 * A report together with the audit entries that support it, to be exported as a proof (a ZIP file that auditors verify
 * offline). The caller has checked that the user may read all of it.
 *
 * @param file the name of the ZIP file, without extension
 * @param notes message keys of the paragraphs that say what is and is not proved
 * @param report its files by name; the signed list of files covers them
 * @param entries selects the entries whose values are disclosed
 * @param comparisons the names of the tamper check's comparisons that apply
 * @param records selects the stored values that the report depends on
 * @param evidence ids of the documents to include
 */
public record Excerpt(
        String name,
        String file,
        List<String> notes,
        SortedMap<String, byte[]> report,
        List<UUID> initiatives,
        Predicate<HistoryEntry> entries,
        Set<String> comparisons,
        Predicate<AuditedValue> records,
        Set<String> evidence) {

    ProofScope scope() {
        SortedMap<AuditStream, Predicate<HistoryEntry>> streams =
                new TreeMap<>(Comparator.comparing(AuditStream::name));
        initiatives.forEach(it -> streams.put(AuditStream.initiative(it), entries));
        return new ProofScope(
                name,
                file,
                streams,
                it -> comparisons.contains(it.name()),
                records,
                evidence::contains,
                List.of(),
                round -> false,
                List.of(),
                List.of(),
                List.of());
    }
}
