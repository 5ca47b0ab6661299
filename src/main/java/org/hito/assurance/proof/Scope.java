package org.hito.assurance.proof;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.HeldValue;
import org.hito.audit.HistoryEntry;
import org.hito.council.round.Round;
import org.hito.creation.dossier.Submission;

/**
 * What a proof is about, cut to what the one who asked may read. From here on nobody is asked any more.
 *
 * @param name of the thing, as it is kept
 * @param file name of the zip, without its ending
 * @param streams by name; of each, which entries are told with their values: the others are there for the chain only
 * @param kinds of records that can belong to it
 * @param records which values of tables belong to it
 * @param files which documents belong to it, by id
 * @param rounds whose votes are told, oldest first
 * @param ballots whether the one who asked reads who votes what in a round
 * @param decisions and votes that ended without one, which have a page each, as they are too many for one
 */
record Scope(
        String name,
        String file,
        SortedMap<AuditStream, Predicate<HistoryEntry>> streams,
        Predicate<Comparison> kinds,
        Predicate<HeldValue> records,
        Predicate<String> files,
        List<Round> rounds,
        Predicate<Round> ballots,
        List<ToldDecision> decisions,
        List<Submission> dossiers,
        List<ToldMinutes> minutes) {

    /** The same with one history more. */
    Scope with(AuditStream stream, Predicate<HistoryEntry> told) {
        SortedMap<AuditStream, Predicate<HistoryEntry>> all = new TreeMap<>(streams);
        all.put(stream, told);
        return new Scope(name, file, all, kinds, records, files, rounds, ballots, decisions, dossiers, minutes);
    }
}
