package org.hito.project.gate.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.decision.GateBriefs;
import org.hito.project.document.ProjectTexts;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Adds to a project's task pages: a link to the project, its earlier gate decisions and, at a gate, the facts and ratings. */
@Component
class ProjectAside implements TaskAside {

    private static final Set<String> DECISIONS = Set.of("decide-gate", "decide-unmet");

    private final Projects projects;
    private final GateDecisions decisions;
    private final GateDeciders deciders;
    private final ProjectTexts projectTexts;
    private final MessageSource messages;
    private final GateBriefs briefs;
    private final GateFormSupport formSupport;

    ProjectAside(
            Projects projects,
            GateDecisions decisions,
            GateDeciders deciders,
            ProjectTexts projectTexts,
            MessageSource messages,
            GateBriefs briefs,
            GateFormSupport formSupport) {
        this.projects = projects;
        this.decisions = decisions;
        this.deciders = deciders;
        this.projectTexts = projectTexts;
        this.messages = messages;
        this.briefs = briefs;
        this.formSupport = formSupport;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!ProjectModels.ALL.contains(task.process())) {
            return List.of();
        }
        Project project = projects.get(ProjectKey.of(task));
        List<Line> decided = decisions.of(project.id()).stream()
                .map(it -> new Line(
                        text("Gate." + it.gate()) + ": " + text(it.outcome().key(it.rework())),
                        projectTexts.grounds(it),
                        null))
                .toList();
        List<Line> about = new ArrayList<>();
        about.add(new Line(project.name(), project.reference(), "/projects/" + project.id()));
        GateRule rule = deciders.of(project).rule();
        if (DECISIONS.contains(task.element()) && rule != GateRule.DIRECTOR) {
            about.add(new Line(text("GateDecider." + rule), null, null));
        }
        if (project.running() && project.stopped()) {
            about.add(new Line(text("project.stopped"), text("project.frozen.STOPPED"), null));
        }
        return List.of(
                new Section(text("project.name"), true, about), new Section(text("project.decisions"), true, decided));
    }

    @Override
    public Optional<Briefing> briefing(TaskFacts task) {
        return isDecision(task)
                ? Optional.of(
                        new Briefing("project/gate", briefs.pending(projects.get(ProjectKey.of(task))), "findings"))
                : Optional.empty();
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        if (isDecision(task)) {
            return formSupport.releaseBlockedReason(task).stream().toList();
        }
        if (!ProjectModels.ALL.contains(task.process())) {
            return List.of();
        }
        return decisions
                .latest(ProjectKey.of(task))
                .filter(it -> it.outcome() == GateOutcome.RECYCLE)
                .map(it -> projectTexts.text("project.returned", text("Gate." + it.gate()), projectTexts.grounds(it)))
                .stream()
                .toList();
    }

    private static boolean isDecision(TaskFacts task) {
        return task.process().equals(ProjectModels.GATE) && DECISIONS.contains(task.element());
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
