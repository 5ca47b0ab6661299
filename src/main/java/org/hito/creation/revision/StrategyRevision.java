package org.hito.creation.revision;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * A revision of the research and strategy of phase II.
 *
 * @param number within its initiative, from 1
 * @param definition the model of phase II that was active when it opened, and whose forms it keeps
 * @param steps the ids of the chosen forms
 * @param item the council's matter of its last submission
 * @param endedAt when it was approved, rejected or discarded
 */
public record StrategyRevision(
        UUID id,
        UUID initiative,
        int number,
        String definition,
        List<String> steps,
        RevisionStatus status,
        @Nullable UUID item,
        Instant openedAt,
        @Nullable Instant endedAt) {

    /** The forms that can be revised, in the order of the shipped model. */
    public static final List<String> FORMS = List.of(
            "describe-background",
            "characterise-cluster",
            "identify-markets",
            "identify-critical-activities",
            "map-cluster",
            "define-vision",
            "write-narrative");

    /** Keeps its drafts apart from those of phase II. */
    static final String PART_OF = "strategy-revision";

    public static String listPath(UUID initiative) {
        return "/initiatives/" + initiative + "/strategy-revisions";
    }

    /** Denied before milestone 2 is approved, and while it is reopened. */
    public static Permission revisable(Initiative initiative) {
        return initiative
                .status()
                .workPermission()
                .unless(
                        !initiative.hasApprovedStrategy(),
                        () -> StateConflict.harmless("problem.revision.strategy-not-approved"));
    }

    public String path() {
        return listPath(initiative) + "/" + id;
    }

    /** Whether its content can change now. Roles are not checked here. */
    public Permission editable(Initiative of) {
        return Permission.granted()
                .unless(!status.open(), () -> StateConflict.harmless("problem.revision.ended"))
                .and(revisable(of))
                .unless(!status.editable(), () -> StateConflict.harmless("problem.revision.submitted"));
    }

    StrategyRevision withSteps(List<String> chosen) {
        return new StrategyRevision(id, initiative, number, definition, chosen, status, item, openedAt, endedAt);
    }

    StrategyRevision submittedAs(UUID matter) {
        return new StrategyRevision(
                id, initiative, number, definition, steps, RevisionStatus.SUBMITTED, matter, openedAt, null);
    }

    StrategyRevision withStatus(RevisionStatus next, Instant at) {
        return new StrategyRevision(
                id, initiative, number, definition, steps, next, item, openedAt, next.open() ? null : at);
    }
}
