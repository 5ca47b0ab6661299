package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.PeopleNames;
import org.hito.dashboard.LatelyDone.Done;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** What was done, as a committee reads it: files that somebody attached on one day are one line, and nothing is said twice. */
@Component
class DoneInBrief {

    private static final String ATTACHED = "document.uploaded";

    private record Alike(LocalDate day, String what) {}

    private final ReportWords words;
    private final CommunityCalendar calendar;

    DoneInBrief(ReportWords words, CommunityCalendar calendar) {
        this.words = words;
        this.calendar = calendar;
    }

    /** @param done newest first; no more of it is read than these lines need */
    List<Chapter.Line> of(Stream<Done> done, int atMost) {
        Map<Alike, List<Done>> together = new LinkedHashMap<>();
        LocalDate day = null;
        for (Iterator<Done> each = done.iterator(); each.hasNext(); ) {
            Done one = each.next();
            Alike alike = alike(one);
            if (together.size() >= atMost && !alike.day().equals(day)) {
                break;
            }
            day = alike.day();
            together.computeIfAbsent(alike, it -> new ArrayList<>()).add(one);
        }
        return together.entrySet().stream()
                .limit(atMost)
                .map(it -> new Chapter.Line(it.getKey().day(), said(it.getValue())))
                .toList();
    }

    private Alike alike(Done one) {
        PeopleNames.Name who = one.told().who();
        return new Alike(
                calendar.dayOf(one.told().entry().at()),
                attached(one) && who != null
                        ? ATTACHED + who.displayName()
                        : one.told().sentence());
    }

    private String said(List<Done> alike) {
        Done first = alike.get(0);
        PeopleNames.Name who = first.told().who();
        return alike.size() > 1 && attached(first) && who != null
                ? words.say("portfolio.report.attached", who.displayName(), alike.size())
                : first.told().sentence();
    }

    private static boolean attached(Done one) {
        return one.told().entry().event().equals(ATTACHED);
    }
}
