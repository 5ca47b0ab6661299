package org.hito.dashboard.story;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.SharedAuditEvents;
import org.hito.creation.CreationAuditEvents;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** The lines about the initiative itself: its beginning, directors, holds and end. */
@Component
class LifeEvents {

    /** The events whose own sentence tells them, each with its look. */
    static final Map<String, String> EVENTS = Map.ofEntries(
            Map.entry(SharedAuditEvents.INITIATIVE_REGISTERED, "REGISTERED"),
            Map.entry(CreationAuditEvents.INITIATIVE_BROUGHT_IN, "REGISTERED"),
            Map.entry(SharedAuditEvents.INITIATIVE_STANDING_CORRECTED, "REGISTERED"),
            Map.entry(CreationAuditEvents.ARRIVAL_CONFIRMED, "APPROVED"),
            Map.entry(CreationAuditEvents.ARRIVAL_REFUSED, "REJECTED"),
            Map.entry(CreationAuditEvents.MILESTONE_RECALLED, "RETURNED"),
            Map.entry(CreationAuditEvents.MILESTONE_REOPENED, "RETURNED"),
            Map.entry(SharedAuditEvents.INITIATIVE_OPERATING, "OPERATING"),
            Map.entry(SharedAuditEvents.DIRECTOR_APPOINTED, "DIRECTOR"),
            Map.entry(InitiativeAuditEvents.SUCCEEDED, "DIRECTOR"),
            Map.entry(InitiativeAuditEvents.STAND_IN_NAMED, "DIRECTOR"),
            Map.entry(InitiativeAuditEvents.STAND_IN_OVER, "DIRECTOR"),
            Map.entry(SharedAuditEvents.INITIATIVE_HELD, "ON_HOLD"),
            Map.entry(SharedAuditEvents.INITIATIVE_RESUMED, "IN_CREATION"),
            Map.entry(SharedAuditEvents.INITIATIVE_WITHDRAWN, "CLOSED"),
            Map.entry(SharedAuditEvents.INITIATIVE_CLOSED, "CLOSED"));

    private final StoryTexts texts;
    private final CommunityCalendar calendar;

    LifeEvents(StoryTexts texts, CommunityCalendar calendar) {
        this.texts = texts;
        this.calendar = calendar;
    }

    /** Imported milestones and the launch come from the initiative, because their dates can be corrected. */
    Stream<StoryLine> lines(Initiative initiative, List<DescribedEntry> entries) {
        Stream<StoryLine> logged = entries.stream()
                .filter(it -> EVENTS.containsKey(it.entry().event()))
                .map(it -> StoryLine.of(it, EVENTS.getOrDefault(it.entry().event(), "")));
        Stream<StoryLine> imported = initiative.milestones().stream()
                .filter(it -> it.broughtIn() && !it.undocumented())
                .map(it -> new StoryLine(
                        calendar.startOf(it.planned()),
                        0,
                        texts.text(
                                "story.milestone.imported",
                                it.phase().ordinal() + 1,
                                texts.text("Phase." + it.phase())),
                        List.of(),
                        "/initiatives/" + initiative.id() + "/arrival",
                        "APPROVED"));
        return Stream.of(
                        logged,
                        imported,
                        Stream.ofNullable(initiative.launchedOn()).map(it -> launch(initiative, it, entries)))
                .flatMap(it -> it);
    }

    private StoryLine launch(Initiative initiative, LocalDate day, List<DescribedEntry> entries) {
        Optional<DescribedEntry> recorded = entries.stream()
                .filter(it -> it.entry().event().equals(SharedAuditEvents.INITIATIVE_LAUNCHED))
                .findFirst();
        return new StoryLine(
                recorded.map(it -> it.entry().at())
                        .filter(it -> calendar.dayOf(it).equals(day))
                        .orElse(calendar.at(day, LocalTime.NOON)),
                recorded.map(it -> it.entry().seq()).orElse(0L),
                texts.text("story.launched"),
                List.of(),
                recorded.map(DescribedEntry::path).orElse("/initiatives/" + initiative.id() + "/arrival"),
                "OPERATING");
    }
}
