package org.hito.project.gate;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.decision.CouncilGateRule;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Sends a project to the person or council that decides at its gate (the review that ends a stage). At the funding gate G2,
 * the promoter council decides on large ("macro") projects, on projects that it returned or rejected, and on projects whose money was
 * frozen by one of its conditions. The director decides on all others, after consulting the advisory council if the
 * initiative has one with members and the project is not small.
 */
@Component
public class RouteToGateDecider {

    /** Who decides: the director alone, the director after consulting the advisers, or the council. */
    public enum Decider {
        DIRECTOR,
        ADVISED,
        COUNCIL
    }

    /**
     * @param item the matter put to the council, or null
     * @param request the consultation sent to the advisers, or null
     */
    public record Routing(
            Decider decider, @Nullable UUID item, @Nullable UUID request) {

        static final Routing NOBODY = new Routing(Decider.DIRECTOR, null, null);
    }

    private final Projects projects;
    private final GateDecisions decisions;
    private final ProjectSheets sheets;
    private final CouncilGateRule councilRule;
    private final Initiatives initiatives;
    private final SubmitProjectToCouncil submitProjectToCouncil;
    private final ConsultAdvisersOnProject consultAdvisersOnProject;

    RouteToGateDecider(
            Projects projects,
            GateDecisions decisions,
            ProjectSheets sheets,
            CouncilGateRule councilRule,
            Initiatives initiatives,
            SubmitProjectToCouncil submitProjectToCouncil,
            ConsultAdvisersOnProject consultAdvisersOnProject) {
        this.projects = projects;
        this.decisions = decisions;
        this.sheets = sheets;
        this.councilRule = councilRule;
        this.initiatives = initiatives;
        this.submitProjectToCouncil = submitProjectToCouncil;
        this.consultAdvisersOnProject = consultAdvisersOnProject;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public Routing execute(UUID id) {
        Project project = projects.get(id);
        if (project.gate() != Gate.G2) {
            return Routing.NOBODY;
        }
        Initiative initiative = initiatives.get(project.initiative());
        if (isForCouncil(project)) {
            return new Routing(Decider.COUNCIL, submitProjectToCouncil.execute(project, initiative), null);
        }
        if (project.isSmall() || alreadyAdvised(project)) {
            return Routing.NOBODY;
        }
        return consultAdvisersOnProject
                .execute(project, initiative)
                .map(it -> new Routing(Decider.ADVISED, null, it))
                .orElse(Routing.NOBODY);
    }

    /** Whether the council decides the project's current gate. */
    boolean isForCouncil(Project project) {
        return project.gate() == Gate.G2 && councilRule.appliesTo(project);
    }

    /**
     * Whether the advisers were consulted on this formulation before the project was put on hold or cancelled at the gate. They were
     * not if the project could not be decided then. An imported project may have no decision yet.
     */
    private boolean alreadyAdvised(Project project) {
        List<GateDecision> decided = decisions.of(project.id());
        if (decided.isEmpty() || !decided.getLast().staysAtGate()) {
            return false;
        }
        Instant stageBegan = decided.stream()
                .filter(it -> !it.staysAtGate())
                .map(GateDecision::at)
                .reduce((earlier, later) -> later)
                .orElse(Instant.MIN);
        return sheets.advisersConsultedSince(project.id(), stageBegan);
    }
}
