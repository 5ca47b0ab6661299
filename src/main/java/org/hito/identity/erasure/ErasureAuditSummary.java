package org.hito.identity.erasure;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.identity.erasure.ErasableTermSelector.Verdict;
import org.hito.identity.erasure.Erasure.Place;
import org.hito.identity.erasure.PersonalDataFinder.Trace;
import org.hito.platform.community.CommunityCalendar;

/**
 * Adds a summary to the audit entry of an erasure: how much was erased, how much is retained, why and until when. This
 * cannot be determined afterwards.
 */
final class ErasureAuditSummary {

    private static final Map<Place, String> KEYS = Map.of(
            Place.HISTORIES, "inHistories",
            Place.RECORDS, "inRecords",
            Place.EARLIER, "inEarlier",
            Place.DRAFTS, "inDrafts",
            Place.MAILS, "inMails",
            Place.DECISIONS, "inDecisions",
            Place.MONEY, "inMoney",
            Place.SEALED, "inSealed");

    private ErasureAuditSummary() {}

    static AuditEntry addTo(AuditEntry entry, Verdict verdict, List<Trace> traces, CommunityCalendar calendar) {
        Map<String, Object> gone = counted(traces, false);
        gone.put("aboutPerson", verdict.acts() > 0 ? "keeping.erasure.own" : "keeping.erasure.all");
        Map<String, Object> stays = counted(traces, true);
        if (verdict.acts() > 0) {
            stays.put("fullName", Map.of("key", "keeping.erasure.acts", "arguments", List.of(verdict.acts())));
        }
        if (!verdict.shared().isEmpty()) {
            stays.put("similar", verdict.shared().size());
        }
        List<Trace> kept =
                traces.stream().filter(it -> it.place().retainedByLaw()).toList();
        if (verdict.acts() > 0 || !kept.isEmpty()) {
            stays.put("why", "keeping.why.DECISIONS");
            stays.put("until", until(verdict, kept, calendar).toString());
        }
        return entry.with("gone", gone).with("stays", stays.isEmpty() ? null : stays);
    }

    private static Map<String, Object> counted(List<Trace> traces, boolean staying) {
        Map<String, Object> counted = new TreeMap<>();
        traces.stream()
                .filter(it -> it.place().stays() == staying)
                .forEach(it -> counted.put(Objects.requireNonNull(KEYS.get(it.place())), it.count()));
        return counted;
    }

    /** The day on which the last retention period ends. Data without an audit entry count as dated today. */
    private static LocalDate until(Verdict verdict, List<Trace> kept, CommunityCalendar calendar) {
        return Stream.concat(Stream.ofNullable(verdict.lastAct()), kept.stream().map(Trace::last))
                .map(it -> it == null ? calendar.today() : calendar.dayOf(it))
                .max(LocalDate::compareTo)
                .orElseThrow()
                .plusYears(Objects.requireNonNull(RetentionPeriod.DECISIONS.years()));
    }
}
