package org.hito.project.document;

import java.util.List;
import java.util.Objects;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.ProjectSheet;

/**
 * Builds the restricted view of a project for councils and advisers: the description last submitted to them (the project
 * sheet), with today's stage and totals. Plans, assessments and contributions are shown only on the dated sheet.
 */
final class CouncilProjectView {

    private CouncilProjectView() {}

    /**
     * @param submitted the content of the reader's latest sheet
     * @param sheets all that were submitted to the reader, oldest first
     */
    static ProjectView of(ProjectView live, ProjectView submitted, List<ProjectSheet> sheets) {
        boolean voted = sheets.stream().anyMatch(it -> it.item() != null);
        // sheets of earlier releases lack some fields
        List<BudgetPart> parts = Objects.requireNonNullElse(submitted.parts(), List.of());
        return new ProjectView(
                live.id(),
                live.reference(),
                live.name(),
                live.initiative(),
                live.initiativeName(),
                live.kind(),
                live.path(),
                live.stage(),
                live.gate(),
                live.status(),
                live.budget(),
                live.macro(),
                live.frozen(),
                live.frozenBy(),
                voted ? live.stops() : List.of(),
                live.again(),
                live.heldUntil(),
                live.director(),
                live.directorUsername(),
                live.proposedBy(),
                live.proposedAt(),
                live.endedAt(),
                submitted.group(),
                submitted.summary(),
                Objects.requireNonNullElse(submitted.targetPublic(), ""),
                submitted.intervention(),
                Objects.requireNonNullElse(submitted.bottleneck(), ""),
                submitted.objective(),
                submitted.findings(),
                null,
                List.of(),
                null,
                List.of(),
                List.of(),
                live.parts().stream().map(it -> part(it, parts)).toList(),
                List.of(),
                List.of(),
                Objects.requireNonNullElse(submitted.partners(), List.of()),
                List.of(),
                List.of(),
                live.decisions().stream().map(it -> decision(it, sheets)).toList(),
                live.decider(),
                live.may(),
                live.earlierGates(),
                submitted.steps());
    }

    private static BudgetPart part(BudgetPart live, List<BudgetPart> submitted) {
        return submitted.stream().anyMatch(it -> Objects.equals(it.label(), live.label()))
                ? live
                : new BudgetPart(live.purpose(), null, live.amount(), live.releasedAt());
    }

    /** The reasons stay if they are on a sheet, or if the reader's council gave them. */
    private static ProjectView.Decision decision(ProjectView.Decision it, List<ProjectSheet> sheets) {
        boolean known = sheets.stream()
                .anyMatch(sheet -> it.item() == null
                        ? !it.at().isAfter(sheet.at())
                        : it.item().equals(sheet.item()));
        return known
                ? it
                : new ProjectView.Decision(
                        it.gate(),
                        it.decision(),
                        "",
                        it.until(),
                        it.by(),
                        it.rule(),
                        it.ownWork(),
                        it.made(),
                        it.item(),
                        it.released(),
                        it.at(),
                        it.rework());
    }
}
