package org.hito.project.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.advisory.Adviser;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OutdatedOpinions;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateBasis;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.assessment.ScopeFlags;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.workflow.task.answer.AnswerDifference;
import org.springframework.stereotype.Component;

/**
 * Writes the briefing for the person who decides whether a project passes to its next stage: the assessment, the facts from the records, warnings
 * about its scope, advisers' opinions and the starting values of its indicators.
 */
@Component
public class GateFindings {

    private final Projects projects;
    private final GateBasisReader bases;
    private final ScopeFlags flags;
    private final Consultations consultations;
    private final People people;
    private final PromisedBaselines baselines;
    private final ProjectTexts projectTexts;
    private final OutdatedOpinions outdated;
    private final GateFactTexts factTexts;
    private final Contributions contributions;
    private final Amounts amounts;
    private final DateFormatter dates;

    GateFindings(
            Projects projects,
            GateBasisReader bases,
            ScopeFlags flags,
            Consultations consultations,
            People people,
            PromisedBaselines baselines,
            ProjectTexts projectTexts,
            OutdatedOpinions outdated,
            GateFactTexts factTexts,
            Contributions contributions,
            Amounts amounts,
            DateFormatter dates) {
        this.projects = projects;
        this.bases = bases;
        this.flags = flags;
        this.consultations = consultations;
        this.people = people;
        this.baselines = baselines;
        this.projectTexts = projectTexts;
        this.outdated = outdated;
        this.factTexts = factTexts;
        this.contributions = contributions;
        this.amounts = amounts;
        this.dates = dates;
    }

    /** The whole briefing as text, for the field of the decider's form. */
    public String of(UUID id) {
        Project project = projects.get(id);
        GateBasis basis = bases.of(project);
        List<String> lines = assessment(project, basis);
        lines.add(projectTexts.text("gate.facts") + ":");
        factTexts.facts(basis.facts()).forEach(it -> lines.add("• " + it.label() + ": " + it.value()));
        lines.addAll(remarks(project));
        return String.join("\n", lines);
    }

    /** The briefing for a council or for advisers, who read the warnings but only the totals of their sheet. */
    String forSubmission(Project project) {
        GateBasis basis = bases.of(project);
        List<String> lines = assessment(project, basis);
        factTexts.pesosAlone(basis.facts()).ifPresent(it -> lines.add(it.label() + ": " + it.value()));
        lines.addAll(remarks(project));
        return String.join("\n", lines);
    }

    private List<String> assessment(Project project, GateBasis basis) {
        List<String> lines = new ArrayList<>();
        Assessments.Numbered assessment = basis.assessment();
        if (assessment != null) {
            lines.addAll(requirements(project, assessment.content()));
            Optional.ofNullable(assessment.content().score())
                    .ifPresent(it -> lines.add(projectTexts.text("project.findings.score", it)));
            projectTexts
                    .criteria(assessment.content())
                    .forEach(it -> lines.add("• "
                            + projectTexts.text(
                                    "project.findings.part", it.criterion(), it.rating(), it.points(), it.weight())));
        }
        basis.warnings().forEach(it -> lines.add(projectTexts.text("gate.warning", factTexts.warning(it))));
        return lines;
    }

    /** Whether the mandatory criteria are met, and which are not. */
    public List<String> requirements(Project project, Assessment assessment) {
        List<String> lines = new ArrayList<>();
        boolean met = assessment.mandatoryCriteriaMet() && !project.stopped();
        lines.add(projectTexts.text(met ? "project.findings.met" : "project.findings.unmet"));
        projectTexts.unmet(assessment).forEach(it -> lines.add("• " + it));
        project.stops().forEach(it -> lines.add("• " + projectTexts.text("project.findings.stop", it.text())));
        return lines;
    }

    /** The open applications, the scope flags and, at the funding gate, the baselines and the advisers' opinions. */
    public List<String> remarks(Project project) {
        UUID id = project.id();
        List<String> lines = new ArrayList<>();
        for (Contribution it : contributions.appliedFor(id)) {
            lines.add("• "
                    + projectTexts.text(
                            "project.findings.application",
                            it.contributor(),
                            amounts.of(it.amount(), it.currency()),
                            dates.day(Objects.requireNonNull(it.decisionDue()))));
        }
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
        return lines;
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
