package org.hito.project.decision;

import java.util.List;
import java.util.Optional;
import org.hito.platform.problem.NotFound;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateBasis;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.assessment.GateFacts;
import org.hito.project.document.GateFactTexts;
import org.hito.project.document.GateFindings;
import org.hito.project.document.ProjectTexts;
import org.hito.project.register.Gate;
import org.hito.project.register.Idea;
import org.hito.project.register.Project;
import org.springframework.stereotype.Component;

/** Prepares the page of a gate: for its decider, and later for those who review the decision. */
@Component
public class GateBriefs {

    /**
     * A gate that awaits its decision.
     *
     * @param question what the decider is asked
     * @param release what passing the gate would release, in words
     * @param requirements the mandatory criteria, as lines of text
     * @param remarks scope flags, baselines and opinions, as lines of text
     */
    public record Pending(
            String page,
            Idea idea,
            Gate gate,
            String question,
            String release,
            List<String> requirements,
            GateBrief brief,
            List<String> remarks) {}

    public record Decided(GateDecisionView decision, GateBrief brief) {}

    private final GateBasisReader bases;
    private final GateFindings findings;
    private final GateFactTexts factTexts;
    private final ProjectTexts texts;
    private final GateRegister register;
    private final GateDecisionViews views;

    GateBriefs(
            GateBasisReader bases,
            GateFindings findings,
            GateFactTexts factTexts,
            ProjectTexts texts,
            GateRegister register,
            GateDecisionViews views) {
        this.bases = bases;
        this.findings = findings;
        this.factTexts = factTexts;
        this.texts = texts;
        this.register = register;
        this.views = views;
    }

    /** The caller checks that the user holds the gate's task. */
    public Pending pending(Project project) {
        GateBasis basis = bases.of(project);
        Optional<Assessment> assessment =
                Optional.ofNullable(basis.assessment()).map(Assessments.Numbered::content);
        return new Pending(
                "/projects/" + project.id(),
                project.idea(),
                project.gate(),
                texts.text(project.needsAnotherCycle() ? "gate.question.cycle" : "gate.question." + project.gate()),
                texts.text("project.under-review.release", project.nextRelease()),
                assessment.map(it -> findings.requirements(project, it)).orElse(List.of()),
                new GateBrief(
                        factTexts.facts(basis.facts()),
                        assessment
                                .map(it -> factTexts.ratings(it, basis.warnings()))
                                .orElse(List.of()),
                        basis.warnings().stream().map(factTexts::warning).toList(),
                        assessment.map(Assessment::score).orElse(null)),
                findings.remarks(project));
    }

    /**
     * The caller checks that the user reads the project's work.
     *
     * @param number as given in the URL
     */
    public Decided decided(Project project, String number) {
        GateRow row = register.rowsOf(project).stream()
                .filter(it -> String.valueOf(it.number()).equals(number))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.decision-not-found"));
        GateDecisionView decision = views.of(List.of(row)).get(0);
        GateFacts facts = decision.facts();
        return new Decided(
                decision,
                new GateBrief(
                        facts == null ? List.of() : factTexts.facts(facts),
                        views.assessment(row)
                                .map(it -> factTexts.ratings(it, GateDecisionViews.warnings(row)))
                                .orElse(List.of()),
                        decision.warnings().stream()
                                .map(GateDecisionView.Warning::text)
                                .toList(),
                        decision.score()));
    }
}
