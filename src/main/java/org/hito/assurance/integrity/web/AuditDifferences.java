package org.hito.assurance.integrity.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Difference;
import org.hito.audit.History.EntryRef;
import org.hito.audit.RecordAlarm;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.DisplayedRecordsCheck;
import org.hito.audit.record.DisplayedRecordsCheck.Scope;
import org.hito.audit.record.KnownDifferences;
import org.hito.history.AuditNames;
import org.hito.history.DifferenceFormatter;
import org.hito.history.DifferenceFormatter.Line;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.RequestCache;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Describes, for display, the differences between database records and the audit log. */
@Component
public class AuditDifferences {

    /**
     * A record whose values differ from the audit log.
     *
     * @param history the name of the subject of its audit stream
     * @param spoiled whether its audit entry was also tampered with, so that neither can be trusted
     * @param said the audit log's description of it, for auditors, or null; set even if the entry was tampered with
     * @param path the page that shows both values, for auditors, or null
     */
    public record DifferingRecord(
            String kind,
            String history,
            boolean spoiled,
            @Nullable String said,
            @Nullable String path) {}

    /** @param more the number of further records */
    public record DifferingRecords(List<DifferingRecord> first, int more) {}

    private static final int MOST = 10;

    private final DifferenceFormatter differenceFormatter;
    private final AuditNames auditNames;
    private final RecordCheck check;
    private final DisplayedRecordsCheck displayedRecordsCheck;
    private final People people;
    private final KnownDifferences known;

    AuditDifferences(
            DifferenceFormatter differenceFormatter,
            AuditNames auditNames,
            RecordCheck check,
            DisplayedRecordsCheck displayedRecordsCheck,
            People people,
            KnownDifferences known) {
        this.known = known;
        this.differenceFormatter = differenceFormatter;
        this.auditNames = auditNames;
        this.check = check;
        this.displayedRecordsCheck = displayedRecordsCheck;
        this.people = people;
    }

    /**
     * The differences between a page's records and the audit log.
     *
     * @param lines both values, for auditors; others learn only that differences exist
     * @param partial set if some records were left to the full check
     */
    public record PageDifferences(
            boolean any,
            List<Line> lines,
            Scope scope,
            @Nullable PartialNote partial) {}

    /**
     * What a long list says about the last full check.
     *
     * @param result the end of the message key
     */
    public record PartialNote(String result, @Nullable Instant at) {

        static PartialNote of(RecordCheck.@Nullable FullCheck last, boolean differencesKnown) {
            if (last == null) {
                return new PartialNote("never", null);
            }
            if (last.foundDifferences()) {
                return new PartialNote("differences", last.at());
            }
            return new PartialNote(differencesKnown ? "outdated" : "clean", last.at());
        }
    }

    /** For auditors, the page's records are compared when it is opened. Others get the result of the last comparison. */
    public PageDifferences on(String page) {
        if (isRefused() && !isAuditor()) {
            return new PageDifferences(false, List.of(), Scope.ALL, null);
        }
        Set<Difference> found = new LinkedHashSet<>();
        boolean audits = isAuditor();
        Scope scope = Scope.ALL;
        if (audits) {
            DisplayedRecordsCheck.Result compared = displayedRecordsCheck.on(page);
            found.addAll(compared.differences());
            scope = compared.scope();
        }
        found.addAll(known.on(page));
        return new PageDifferences(
                !found.isEmpty(),
                audits && !found.isEmpty() ? differenceFormatter.lines(List.copyOf(found)) : List.of(),
                scope,
                scope != Scope.ALL
                        ? PartialNote.of(
                                check.lastFullCheck().orElse(null),
                                !found.isEmpty() || !known.all().isEmpty())
                        : null);
    }

    /**
     * A selection from the last comparison, taking one record of each kind before a second. A record with several differing
     * values counts once.
     */
    public DifferingRecords things() {
        Map<List<Object>, Difference> things = new LinkedHashMap<>();
        known.all().forEach(it -> things.putIfAbsent(List.of(it.kind(), it.stream(), it.seq(), text(it.path())), it));
        Map<String, Integer> ofKind = new HashMap<>();
        Map<Difference, Integer> turns = new IdentityHashMap<>();
        things.values().forEach(it -> turns.put(it, ofKind.merge(it.kind(), 1, Integer::sum)));
        List<Difference> first = things.values().stream()
                .sorted(Comparator.comparing(it -> turns.getOrDefault(it, 0)))
                .limit(MOST)
                .toList();
        boolean audits = isAuditor();
        Map<EntryRef, DescribedEntry> describedEntries =
                audits ? differenceFormatter.describedEntries(first) : Map.of();
        Set<EntryRef> spoiled = differenceFormatter.alteredEntries(first.stream()
                .filter(it -> it.seq() > 0)
                .map(DifferenceFormatter::place)
                .toList());
        Map<String, String> histories = auditNames.streamLabels(
                first.stream().map(Difference::stream).distinct().toList());
        return new DifferingRecords(
                first.stream()
                        .map(it -> new DifferingRecord(
                                it.kind(),
                                histories.getOrDefault(it.stream(), it.stream()),
                                spoiled.contains(DifferenceFormatter.place(it)),
                                spoiled.contains(DifferenceFormatter.place(it))
                                        ? null
                                        : DifferenceFormatter.sentence(it, describedEntries),
                                audits ? it.path() : null))
                        .toList(),
                things.size() - first.size());
    }

    /** Both values of an alarm as they were found. Only auditors may read them. */
    public List<Line> values(RecordAlarm alarm) {
        return isAuditor() ? differenceFormatter.lines(alarm.differences()) : List.of();
    }

    /** Whether access to the page was denied. The user must then learn neither that the record exists nor that it was changed. */
    private static boolean isRefused() {
        HttpServletResponse answer =
                RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes asked
                        ? asked.getResponse()
                        : null;
        return answer != null
                && (answer.getStatus() == HttpServletResponse.SC_NOT_FOUND
                        || answer.getStatus() == HttpServletResponse.SC_FORBIDDEN);
    }

    private boolean isAuditor() {
        return people.current().has(Role.AUDITOR);
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }

    /** Whether a list marks the row that links to this page. */
    public boolean marks(@Nullable String page) {
        return page != null
                && RequestCache.read(new MarkedPages(), this::markedPages).contains(page);
    }

    private record MarkedPages() {}

    private Set<String> markedPages() {
        return known.current().stream()
                .flatMap(it -> Stream.ofNullable(it.path()))
                .collect(Collectors.toSet());
    }
}
