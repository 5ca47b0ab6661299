package org.hito.organisation.overview;

import java.util.List;
import java.util.Map;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.TimelineEntry;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/**
 * The content of an organisation's page, limited to what the current user may see: a summary and a timeline.
 *
 * @param sections in the order of their topics
 * @param summary short phrases by kind; a list is empty if there are no records
 * @param ongoing entries without a date, or with a future one
 * @param timeline the other entries, newest first
 */
public record FirmProfile(
        List<OrganisationProfileSource.Section> sections,
        Map<TimelineKind, List<String>> summary,
        List<TimelineEntry> ongoing,
        List<TimelineEntry> timeline) {

    private static final int PAGE_SIZE = 20;

    /**
     * @param kinds the filters that have entries
     * @param kind the chosen filter, or null
     */
    public record TimelinePage(
            List<TimelineKind> kinds, @Nullable TimelineKind kind, PageOf<TimelineEntry> entries) {}

    public TimelinePage page(@Nullable TimelineKind kind, @Nullable String after) {
        Cursor cursor = Cursor.parse(after, 1);
        long skipped = cursor == null ? 0 : Math.max(0, cursor.number(0));
        List<TimelineEntry> entries = timeline.stream()
                .filter(it -> kind == null || it.kind() == kind)
                .skip(skipped)
                .limit(PAGE_SIZE + 1)
                .toList();
        return new TimelinePage(
                timeline.stream().map(TimelineEntry::kind).distinct().sorted().toList(),
                kind,
                PageOf.cut(entries, PAGE_SIZE, last -> Cursor.of(skipped + PAGE_SIZE)));
    }
}
