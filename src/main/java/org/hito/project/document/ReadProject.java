package org.hito.project.document;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.PesoValues;
import org.hito.finance.period.LateEntries;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.initiative.team.DirectorChanges;
import org.hito.initiative.team.DirectorChanges.DirectorChange;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.assessment.ScopeFlags;
import org.hito.project.money.EndedProjects;
import org.hito.project.money.FundsFrozen;
import org.hito.project.register.AuthorRole;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectAuthorship;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectSheet;
import org.hito.project.register.ProjectSummary;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.StepAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Reads a project, as far as the current user may see it. */
@Component
public class ReadProject {

    private final ProjectAccess access;
    private final ProjectList list;
    private final WorkingGroups groups;
    private final Assessments assessments;
    private final ScopeFlags flags;
    private final GateDecisions decisions;
    private final Contributions contributions;
    private final Initiatives initiatives;
    private final DirectorChanges directorChanges;
    private final FormEntries entries;
    private final People people;
    private final ProjectAuthorship projectAuthorship;
    private final GateDeciderViews gateDeciderViews;
    private final ProjectTexts projectTexts;
    private final JsonMapper json;
    private final StepAnswers answers;
    private final EndedProjects ended;
    private final PesoValues pesoValues;

    ReadProject(
            ProjectAccess access,
            ProjectList list,
            WorkingGroups groups,
            Assessments assessments,
            ScopeFlags flags,
            GateDecisions decisions,
            Contributions contributions,
            Initiatives initiatives,
            DirectorChanges directorChanges,
            FormEntries entries,
            People people,
            ProjectAuthorship projectAuthorship,
            GateDeciderViews gateDeciderViews,
            ProjectTexts projectTexts,
            JsonMapper json,
            StepAnswers answers,
            EndedProjects ended,
            PesoValues pesoValues) {
        this.access = access;
        this.list = list;
        this.groups = groups;
        this.assessments = assessments;
        this.flags = flags;
        this.decisions = decisions;
        this.contributions = contributions;
        this.initiatives = initiatives;
        this.directorChanges = directorChanges;
        this.entries = entries;
        this.people = people;
        this.projectAuthorship = projectAuthorship;
        this.gateDeciderViews = gateDeciderViews;
        this.projectTexts = projectTexts;
        this.json = json;
        this.answers = answers;
        this.ended = ended;
        this.pesoValues = pesoValues;
    }

    public ProjectView of(UUID id) {
        return view(access.visible(id));
    }

    /** Builds the view of a project whose visibility has already been checked. */
    public ProjectView view(Project project) {
        List<String> may = gateDeciderViews.allowedCommands(project);
        boolean contributors = access.seesExpenses(project) || may.contains("decide-gate");
        ProjectView live = view(project, project.running() ? gateDeciderViews.of(project) : null, may, contributors);
        if (access.seesWork(project)) {
            return live;
        }
        List<ProjectSheet> sheets = access.sheets(project);
        String latest = sheets.getLast().content();
        return CouncilProjectView.of(live, json.readValue(latest, ProjectView.class), sheets);
    }

    /** Builds the view for a project sheet, which is the same for every reader. */
    ProjectView sheet(Project project) {
        return view(project, null, null, true);
    }

    /** The project as those who see its work read it, without contributions. It needs no current user. */
    ProjectView withoutMoney(Project project) {
        return view(project, null, List.of(), false);
    }

    /** @param may null for a sheet, which also lists the waived steps */
    private ProjectView view(
            Project project, ProjectView.@Nullable Decider decider, @Nullable List<String> may, boolean contributors) {
        ProjectSummary line = list.of(project.id());
        List<FormEntry> submitted = entries.about(project.id().toString());
        Optional<Assessment> found = assessments.last(project.id());
        UUID director = initiatives.get(project.initiative()).director();
        List<GateDecision> decided = decisions.of(project.id());
        WorkingGroup group = groups.find(project.workingGroup()).orElse(null);
        Map<UUID, Map<AuthorRole, Instant>> made = projectAuthorship.of(project);
        List<DirectorChange> standIns = directorChanges.actingDirectorTerms(List.of(project.initiative()));
        Map<UUID, PersonView> known = people.all(named(project, director, decided, standIns, group));
        return new ProjectView(
                project.id(),
                project.reference(),
                project.name(),
                project.initiative(),
                line.initiativeName(),
                line.kind(),
                project.path(),
                line.stage(),
                line.gate(),
                line.status(),
                line.budget(),
                line.macro(),
                project.frozen(),
                project.frozen() ? FundsFrozen.why(project) : null,
                project.stops(),
                project.recycled(),
                project.heldUntil(),
                name(known, director),
                Optional.ofNullable(known.get(director))
                        .map(PersonView::username)
                        .orElse(""),
                name(known, project.proposer()),
                project.proposedAt(),
                project.endedAt(),
                group == null
                        ? null
                        : new ProjectView.Group(
                                group.id(),
                                group.theme(),
                                group.members().stream()
                                        .map(it -> name(known, it))
                                        .toList()),
                project.idea().summary(),
                project.idea().targetPublic(),
                project.idea().intervention(),
                project.idea().bottleneck(),
                latestAnswer(submitted, "formulate-project", "objective"),
                latestAnswer(submitted, "screen-project", "findings"),
                latestAnswer(submitted, project.path().resultsForm(), "lessons"),
                found.map(it -> projectTexts.unmet(it)).orElse(List.of()),
                found.map(Assessment::score).orElse(null),
                found.map(projectTexts::criteria).orElse(List.of()),
                projectTexts.flags(flags.of(project.id())),
                project.budget().parts(),
                project.results(),
                project.deliverables(),
                project.partners(),
                contributors
                        ? contributions.ofProject(project.id()).stream()
                                .map(ProjectView.ProjectContribution::of)
                                .toList()
                        : List.of(),
                contributors
                        ? contributions.appliedFor(project.id()).stream()
                                .map(ProjectView.ProjectApplication::of)
                                .toList()
                        : List.of(),
                decided.stream()
                        .map(it -> decision(it, project, known, made, standIns))
                        .toList(),
                decider,
                may,
                project.earlier(),
                may == null ? answers.about(project.id().toString()) : answers.own(submitted));
    }

    private static Set<UUID> named(
            Project project,
            UUID director,
            List<GateDecision> decided,
            List<DirectorChange> standIns,
            @Nullable WorkingGroup group) {
        Set<UUID> named = new HashSet<>(List.of(director, project.proposer()));
        decided.stream().map(GateDecision::decidedBy).filter(Objects::nonNull).forEach(named::add);
        standIns.forEach(it -> named.add(it.insteadOf()));
        if (group != null) {
            named.addAll(group.members());
        }
        return named;
    }

    private ProjectView.Decision decision(
            GateDecision it,
            Project project,
            Map<UUID, PersonView> known,
            Map<UUID, Map<AuthorRole, Instant>> made,
            List<DirectorChange> standIns) {
        List<AuthorRole> before = it.decidedBy() == null
                ? List.of()
                : made.getOrDefault(it.decidedBy(), Map.of()).entrySet().stream()
                        .filter(one -> !one.getValue().isAfter(it.at()))
                        .map(Map.Entry::getKey)
                        .toList();
        return new ProjectView.Decision(
                it.gate(),
                it.outcome(),
                projectTexts.grounds(it),
                it.heldUntil(),
                it.decidedBy() == null ? null : deciderName(it.decidedBy(), it.at(), project, known, standIns),
                it.rule(),
                before.isEmpty() ? null : true,
                before,
                it.item(),
                it.released(),
                it.at(),
                it.rework());
    }

    /** Returns the decider's name, with the director's name if the decider was the acting director. */
    private String deciderName(
            UUID by, Instant at, Project project, Map<UUID, PersonView> known, List<DirectorChange> standIns) {
        return DirectorChanges.actedFor(standIns, project.initiative(), by, at)
                .map(director -> projectTexts.text("initiative.acted-for", name(known, by), name(known, director)))
                .orElse(name(known, by));
    }

    /** Returns the latest value submitted in a field of one of the project's forms, or null. */
    private static @Nullable String latestAnswer(List<FormEntry> submitted, String form, String field) {
        return submitted.stream()
                .filter(it -> it.form().equals(form))
                .reduce((earlier, later) -> later)
                .map(it -> it.data().path(field).asString(""))
                .filter(it -> !it.isBlank())
                .orElse(null);
    }

    private static String name(Map<UUID, PersonView> known, UUID person) {
        return Optional.ofNullable(known.get(person))
                .map(PersonView::displayName)
                .orElse("");
    }

    /** The receipts and expenses that were recorded after the project's end. The caller checks that the user sees its work. */
    public LateEntries.LateMoney addedLater(Project project) {
        return ended.addedLater(project);
    }

    /** Empty unless the user reads the project's expenses. */
    public List<PesoValues.ForeignExpense> foreignExpenses(Project project) {
        return access.seesExpenses(project) ? pesoValues.ofProject(project.id()) : List.of();
    }
}
