package org.hito.creation.milestone;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.advisory.CloseConsultation;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionContext;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OutdatedOpinions;
import org.hito.council.body.Bodies;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.springframework.http.HttpStatus;

/**
 * Lets the team consult the advisers again on an action plan that has changed since their opinions. The phase does not wait for them.
 * Projects and years need no such command, because their processes consult the advisers on each new version.
 */
@CommandRoute(
        name = "consult-advisers-again",
        summary = "Consult the advisers again on a phase whose plan has changed; for the team",
        page = "/opinions/{id}/ask-again",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "creation.advice.asked-again")
public class ConsultAdvisersAgain implements ButtonCommand<OpinionContext, None> {

    private final Consultations consultations;
    private final OutdatedOpinions outdated;
    private final RequestOpinions requestOpinions;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final TeamAccess team;
    private final Processes processes;

    ConsultAdvisersAgain(
            Consultations consultations,
            OutdatedOpinions outdated,
            RequestOpinions requestOpinions,
            Initiatives initiatives,
            Bodies bodies,
            TeamAccess team,
            Processes processes) {
        this.consultations = consultations;
        this.outdated = outdated;
        this.requestOpinions = requestOpinions;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.team = team;
        this.processes = processes;
    }

    /** For the dossier, whose readers cannot all open the consultation. */
    public boolean isOffered(String consultation) {
        OpinionRequest request = consultations.get(UUID.fromString(consultation));
        OpinionContext context = new OpinionContext(request, consultations.viewer(List.of(request)));
        return permission(context).isGranted() && precondition(context).isGranted();
    }

    @Override
    public Permission permission(OpinionContext context) {
        return team.memberPermission(initiatives.get(context.request().initiative()));
    }

    @Override
    public Permission precondition(OpinionContext context) {
        OpinionRequest request = context.request();
        Initiative initiative = initiatives.get(request.initiative());
        Phase phase = request.phase();
        UUID advisers = initiative.advisoryBody();
        return initiative
                .status()
                .workPermission()
                .unless(
                        phase == null || outdated.changedSince(request).isEmpty(),
                        () -> new StateConflict("problem.review-current"))
                .unless(
                        phase != null && !initiative.milestone(phase).status().open(),
                        () -> new StateConflict("problem.review-submitted"))
                .unless(
                        phase != null && isSuperseded(request, phase),
                        () -> StateConflict.harmless("problem.review-open"))
                .unless(
                        advisers == null || bodies.seats(advisers).stream().allMatch(it -> it.holder() == null),
                        () -> new StateConflict("problem.no-advisers"));
    }

    private boolean isSuperseded(OpinionRequest request, Phase phase) {
        return request.open()
                || consultations.of(request.initiative(), phase).stream()
                        .anyMatch(it -> it.askedAt().isAfter(request.askedAt()));
    }

    @Override
    public None execute(OpinionContext context) {
        UUID initiative = context.request().initiative();
        UUID asked = requestOpinions
                .execute(initiative, Objects.requireNonNull(context.request().phase()))
                .orElseThrow();
        processes.start(CloseConsultation.PROCESS, asked.toString(), Map.of("initiativeId", initiative.toString()));
        return None.NONE;
    }
}
