package org.hito.assurance.proof;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.audit.Comparison;
import org.hito.audit.HistoryEntry;
import org.hito.council.round.Round;
import org.hito.creation.dossier.Submission;

/**
 * Defines what goes into a proof (a ZIP file that auditors verify offline), limited to what the requester may read. No
 * permissions are checked after this.
 *
 * @param name the subject's stored name
 * @param file the name of the ZIP, without extension
 * @param streams sorted by name; for each, selects the entries whose values are disclosed. The others are included only to
 *     complete the chain
 * @param kinds the kinds of record that can be included
 * @param records selects the stored values to include
 * @param files selects the documents to include, by id
 * @param rounds the rounds whose votes are shown, oldest first
 * @param ballots whether the requester may see who voted what in a round
 * @param decisions decisions and votes that ended without one; each gets its own page, as they are too many for one
 */
record ProofScope(
        String name,
        String file,
        SortedMap<AuditStream, Predicate<HistoryEntry>> streams,
        Predicate<Comparison> kinds,
        Predicate<AuditedValue> records,
        Predicate<String> files,
        List<Round> rounds,
        Predicate<Round> ballots,
        List<ProofDecision> decisions,
        List<Submission> dossiers,
        List<ProofMinutes> minutes) {

    /** A copy with one more stream. */
    ProofScope with(AuditStream stream, Predicate<HistoryEntry> disclosed) {
        SortedMap<AuditStream, Predicate<HistoryEntry>> all = new TreeMap<>(streams);
        all.put(stream, disclosed);
        return new ProofScope(name, file, all, kinds, records, files, rounds, ballots, decisions, dossiers, minutes);
    }
}
