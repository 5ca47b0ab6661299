package org.hito.dashboard.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.operation.goal.WorkKind;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.hito.workflow.engine.Decisions;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Rates each plan action, project and indicator of some initiatives as on track, at risk or off track. It uses the same
 * alerts and thresholds as the initiative's overall status.
 */
@Component
public class RecordStatuses {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final StatusFactsLoader loader;
    private final ProjectList projects;
    private final RoundAccess rounds;
    private final Decisions decisions;
    private final MessageSource messages;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;

    RecordStatuses(
            Initiatives initiatives,
            InitiativeAccess access,
            StatusFactsLoader loader,
            ProjectList projects,
            RoundAccess rounds,
            Decisions decisions,
            MessageSource messages,
            CommunityCalendar calendar,
            AsOfReader asOfReader) {
        this.initiatives = initiatives;
        this.access = access;
        this.loader = loader;
        this.projects = projects;
        this.rounds = rounds;
        this.decisions = decisions;
        this.messages = messages;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
    }

    /**
     * The actions of the running year, the projects that were not cancelled, and the indicators. Closed initiatives are left out, and
     * so are records that the user may not read today.
     *
     * @param dated for a read as of a past day, what was typed later about the time until then
     */
    @Transactional(readOnly = true)
    public List<RecordStatus> in(Collection<UUID> ids, @Nullable DatedFacts dated) {
        List<Initiative> all = initiatives.all(ids);
        Map<UUID, Sight> sights = new HashMap<>(access.sights(all));
        sights.values().removeAll(Set.of(Sight.NAME, Sight.NONE));
        if (sights.isEmpty()) {
            return List.of();
        }
        Map<UUID, RestrictedDocuments> recusals = sights.containsValue(Sight.BODY)
                ? asOfReader.now(() -> rounds.restrictedDocuments(sights.keySet()))
                : Map.of();
        Map<UUID, List<ProjectSummary>> projectsOf = readableProjects(sights.keySet());
        AlertSeverityRater alertSeverityRater = new AlertSeverityRater(decisions);
        List<RecordStatus> records = new ArrayList<>();
        for (StatusFacts stored : loader.load(
                all.stream().filter(it -> sights.containsKey(it.id())).toList())) {
            StatusFacts facts = dated == null ? stored : dated.replaceIn(stored, true);
            if (!facts.initiative().status().open()) {
                continue;
            }
            UUID id = facts.initiative().id();
            Rater rater = new Rater(facts, alertSeverityRater);
            RunningYear year = facts.year();
            boolean recused = sights.get(id) == Sight.BODY
                    && recusals.getOrDefault(id, RestrictedDocuments.NONE).all();
            if (year != null && !recused) {
                year.actions().forEach(it -> records.add(rater.action(year, it)));
            }
            projectsOf.getOrDefault(id, List.of()).forEach(it -> records.add(rater.project(it)));
            facts.indicators().forEach(it -> records.add(rater.indicator(it)));
        }
        records.sort(Comparator.comparing(RecordStatus::initiativeName));
        return records;
    }

    private Map<UUID, List<ProjectSummary>> readableProjects(Set<UUID> ids) {
        List<ProjectSummary> found = new ArrayList<>(projects.in(ids));
        if (AsOfTime.read() != null) {
            Set<UUID> readable = asOfReader.now(() ->
                    projects.visibleAmong(found.stream().map(ProjectSummary::id).toList()));
            found.removeIf(it -> !readable.contains(it.id()));
        }
        return found.stream()
                .filter(it -> it.status() != ProjectStatus.KILLED)
                .collect(groupingBy(ProjectSummary::initiative));
    }

    /** Rates the records of one initiative. An alert belongs to the record that it links to. */
    private final class Rater {

        private final StatusFacts facts;
        private final Map<String, Level> levelsByUrl;

        Rater(StatusFacts facts, AlertSeverityRater alertSeverityRater) {
            this.facts = facts;
            this.levelsByUrl = AlertFinder.find(facts, calendar.today()).stream()
                    .collect(toMap(Alert::url, alertSeverityRater::rate, Level::worse));
        }

        RecordStatus action(RunningYear year, YearAction action) {
            String url = facts.url(action);
            String state = "report.action." + year.stateOf(action, calendar.today());
            return status(
                    action.id(),
                    WorkKind.ACTION,
                    action.name(),
                    url,
                    facts.applies(Dimension.PLAN),
                    state,
                    action.done());
        }

        RecordStatus project(ProjectSummary project) {
            String state = project.status() == ProjectStatus.ACTIVE
                    ? "ProjectStage." + project.stage()
                    : "ProjectStatus." + project.status();
            boolean completed = project.status() == ProjectStatus.CLOSED;
            return status(
                    project.id(),
                    WorkKind.PROJECT,
                    project.name(),
                    "/projects/" + project.id(),
                    true,
                    state,
                    completed);
        }

        RecordStatus indicator(RatedIndicator read) {
            UUID id = read.indicator().id();
            boolean measured = read.reading() != Reading.NO_DATA;
            boolean onTarget = read.reading() == Reading.ON_COURSE;
            String state = "goal.reading." + read.reading();
            return status(
                    id, WorkKind.INDICATOR, read.indicator().name(), "/indicators/" + id, measured, state, onTarget);
        }

        private RecordStatus status(
                UUID id, WorkKind kind, String title, String url, boolean rated, String stateKey, boolean achieved) {
            Initiative owner = facts.initiative();
            Level level = levelsByUrl.getOrDefault(url, rated ? Level.ON_TRACK : Level.NOT_APPLICABLE);
            String state = messages.getMessage(stateKey, null, LocaleContextHolder.getLocale());
            return new RecordStatus(id, kind, title, url, owner.id(), owner.name(), level, state, achieved);
        }
    }
}
