package org.hito.history.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistorySearch;
import org.hito.audit.HistorySearch.Criteria;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.AsOfTime;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Gives templates the summary of an audit entry and the link to its page. They call it as {@code @auditEntryLinks}. */
@Component
public class AuditEntryLinks {

    private static final Pattern PLACE = Pattern.compile("[^/]+/[0-9]{1,18}");

    /**
     * @param words the entry's summary; if the user may not read it, only where and when it was written
     * @param path the entry's page, or null if the user may not read it
     */
    public record Line(String words, @Nullable String path) {}

    private final History auditHistory;
    private final HistorySearch search;
    private final InitiativeHistory history;
    private final AuditNames names;
    private final People people;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    AuditEntryLinks(
            History auditHistory,
            HistorySearch search,
            InitiativeHistory history,
            AuditNames names,
            People people,
            DateFormatter dateFormatter,
            MessageSource messages) {
        this.auditHistory = auditHistory;
        this.search = search;
        this.history = history;
        this.names = names;
        this.people = people;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    /**
     * Returns null if there is no such entry, as can happen with typed input.
     *
     * @param place the stream and number, such as {@code system/12}
     */
    public @Nullable Line of(String place) {
        if (!PLACE.matcher(place).matches()) {
            return null;
        }
        int slash = place.lastIndexOf('/');
        AuditStream stream = new AuditStream(place.substring(0, slash));
        HistoryEntry entry = auditHistory
                .entry(stream, Long.parseLong(place.substring(slash + 1)))
                .orElse(null);
        if (entry == null) {
            return null;
        }
        DescribedEntry describedEntry = describe(entry);
        return describedEntry == null
                ? new Line(place(entry), null)
                : new Line(describedEntry.sentence(), describedEntry.path());
    }

    /** @param place the entry's position in its history, as display text */
    public record LocatedEntry(String words, String path, String place) {}

    /** Returns the audit entries about a record, oldest first. Only for auditors, who may read all of them. */
    public List<LocatedEntry> about(UUID thing, String kind) {
        if (!people.current().has(Role.AUDITOR)) {
            return List.of();
        }
        Criteria criteria = new Criteria(List.of(), null, Set.of(thing), Set.of(kind), Set.of(), null, null);
        Instant then = AsOfTime.read();
        // with an as-of date, a cursor at that moment skips the later entries
        String after = then == null ? null : Cursor.of(then, "", 0L).encoded();
        List<LocatedEntry> found =
                new ArrayList<>(search.page(criteria, after, PageLimit.MAX).with(history::describe).items().stream()
                        .map(it -> new LocatedEntry(it.sentence(), it.path(), place(it.entry())))
                        .toList());
        Collections.reverse(found);
        return found;
    }

    private String place(HistoryEntry entry) {
        return messages.getMessage(
                "finding.entry.place",
                new Object[] {
                    String.valueOf(entry.seq()), names.ofStream(entry.stream()), dateFormatter.moment(entry.at())
                },
                LocaleContextHolder.getLocale());
    }

    /** Describes the entry, limited to what the user may see of its history. */
    private @Nullable DescribedEntry describe(HistoryEntry entry) {
        if (people.current().has(Role.AUDITOR)) {
            return history.describe(List.of(entry)).get(0);
        }
        try {
            return entry.stream().startsWith(AuditStream.INITIATIVE_PREFIX)
                    ? history.entry(
                            UUID.fromString(entry.stream().substring(AuditStream.INITIATIVE_PREFIX.length())),
                            String.valueOf(entry.seq()))
                    : null;
        } catch (NotFound | NotAllowed notTheirs) {
            return null;
        }
    }
}
