package org.hito.dashboard.story;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.SharedAuditEvents;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Tells an initiative's story to those who may read its history. */
@Component
public class InitiativeStory {

    private static final Set<String> EVENTS = Stream.of(
                    LifeEvents.EVENTS.keySet(),
                    Set.of(SharedAuditEvents.INITIATIVE_LAUNCHED),
                    CouncilEvents.EVENTS,
                    ProjectEvents.EVENTS,
                    Renamings.EVENTS,
                    YearEvents.EVENTS)
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    private final InitiativeAccess access;
    private final InitiativeHistory history;
    private final LifeEvents life;
    private final CouncilEvents council;
    private final ProjectEvents projects;
    private final YearEvents years;
    private final Renamings renamings;

    InitiativeStory(
            InitiativeAccess access,
            InitiativeHistory history,
            LifeEvents life,
            CouncilEvents council,
            ProjectEvents projects,
            YearEvents years,
            Renamings renamings) {
        this.access = access;
        this.history = history;
        this.life = life;
        this.council = council;
        this.projects = projects;
        this.years = years;
        this.renamings = renamings;
    }

    /** Oldest first. Events of the same moment have the order of the audit log. */
    @Transactional(readOnly = true)
    public List<StoryLine> of(UUID id) {
        Initiative initiative = access.visible(id);
        List<DescribedEntry> logged = history.all(id, EVENTS);
        List<DescribedEntry> entries = renamings.withCurrentNames(initiative, logged);
        boolean readsWork = !access.sight(initiative).submittedOnly();
        return Stream.of(
                        life.lines(initiative, entries),
                        council.lines(id, entries, readsWork),
                        projects.lines(id, entries, readsWork),
                        years.lines(id, entries),
                        renamings.lines(initiative, logged))
                .flatMap(it -> it)
                .sorted(Comparator.comparing(StoryLine::at).thenComparingLong(StoryLine::seq))
                .toList();
    }
}
