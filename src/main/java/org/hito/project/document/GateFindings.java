package org.hito.project.document;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.council.advisory.Adviser;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OutdatedOpinions;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.ScopeFlags;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.workflow.task.AnswerDifference;
import org.springframework.stereotype.Component;

/**
 * Writes the briefing for the person who decides whether a project passes to its next stage: the assessment, warnings
 * about its scope, advisers' opinions and the starting values of its indicators.
 */
@Component
public class GateFindings {

    private final Projects projects;
    private final Assessments assessments;
    private final ScopeFlags flags;
    private final Consultations consultations;
    private final People people;
    private final PromisedBaselines baselines;
    private final ProjectTexts projectTexts;
    private final OutdatedOpinions outdated;

    GateFindings(
            Projects projects,
            Assessments assessments,
            ScopeFlags flags,
            Consultations consultations,
            People people,
            PromisedBaselines baselines,
            ProjectTexts projectTexts,
            OutdatedOpinions outdated) {
        this.projects = projects;
        this.assessments = assessments;
        this.flags = flags;
        this.consultations = consultations;
        this.people = people;
        this.baselines = baselines;
        this.projectTexts = projectTexts;
        this.outdated = outdated;
    }

    public String of(UUID id) {
        Project project = projects.get(id);
        List<String> lines = new ArrayList<>();
        assessments.last(id).ifPresent(found -> {
            boolean met = found.mandatoryCriteriaMet() && !project.stopped();
            lines.add(projectTexts.text(met ? "project.findings.met" : "project.findings.unmet"));
            projectTexts.unmet(found).forEach(it -> lines.add("• " + it));
            project.stops().forEach(it -> lines.add("• " + projectTexts.text("project.findings.stop", it.text())));
            lines.add(projectTexts.text("project.findings.score", found.score()));
            projectTexts
                    .criteria(found)
                    .forEach(it -> lines.add("• "
                            + projectTexts.text(
                                    "project.findings.part", it.criterion(), it.rating(), it.points(), it.weight())));
        });
        for (ProjectView.Flag flag : projectTexts.flags(flags.of(id))) {
            lines.add("• " + flag.flag());
            if (flag.answer() != null) {
                lines.add(projectTexts.text("project.findings.answer", flag.answer()));
            }
        }
        if (project.gate() == Gate.G2) {
            lines.add(projectTexts.text("project.findings.baselines"));
            baselines
                    .of(project)
                    .forEach(it -> lines.add("• "
                            + projectTexts.text("project.findings.baseline", it.indicator(), it.value(), it.source())));
            consultations.ofProject(id).stream().limit(1).forEach(it -> lines.addAll(advice(it)));
        }
        lines.add(projectTexts.text(
                "project.findings.money",
                project.budget().released(),
                project.budget().total()));
        return String.join("\n", lines);
    }

    /** Lists each adviser's opinion, and the advisers who did not answer. */
    private List<String> advice(OpinionRequest heard) {
        List<String> lines = new ArrayList<>();
        lines.add(projectTexts.text(
                "project.findings.advice", heard.given(), heard.advisers().size()));
        List<AnswerDifference> changes = outdated.changedSince(heard);
        if (!changes.isEmpty()) {
            lines.add(projectTexts.text("reviews.outdated.opinions"));
            changes.forEach(it -> lines.add("• " + it.withoutValues().line()));
        }
        for (Adviser adviser : heard.advisers()) {
            String name =
                    people.find(adviser.person()).map(PersonView::displayName).orElse("");
            Adviser.Answer answer = adviser.given();
            lines.add("• "
                    + (answer == null
                            ? projectTexts.text("project.findings.silent", name, adviser.institution())
                            : projectTexts.text(
                                    "project.findings.opinion",
                                    name,
                                    adviser.institution(),
                                    projectTexts.text("Opinion." + answer.opinion()),
                                    answer.grounds())));
        }
        return lines;
    }
}
