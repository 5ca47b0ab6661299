package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.List;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Moves an initiative to another promoter council. Earlier decisions stay with the council that made them. */
@CommandRoute(
        name = "move-initiative",
        summary = "Move an initiative to another promoter council; for administrators",
        page = "/initiatives/{id}/council",
        status = HttpStatus.NO_CONTENT,
        notice = "council.initiative.moved",
        errors = CommandRoute.Errors.ALL)
@LocksInitiative
public class MoveInitiative
        implements InputCommand<MoveInitiative.Movable, MoveInitiative.CouncilMove, None>,
                SubjectLoader<MoveInitiative.Movable> {

    /** Administrators can load it, although they see only the initiative's name. */
    public record Movable(Initiative initiative) {}

    /** @param council the id of an active promoter council of the community, or of this initiative */
    public record CouncilMove(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String council,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String grounds) {}

    private final BodyAdminPermission bodyAdminPermission;
    private final InitiativeAccess access;
    private final Bodies bodies;
    private final BodyTable table;
    private final InitiativeCouncilAssigner initiativeCouncilAssigner;
    private final CommunityCalendar calendar;

    MoveInitiative(
            BodyAdminPermission bodyAdminPermission,
            InitiativeAccess access,
            Bodies bodies,
            BodyTable table,
            InitiativeCouncilAssigner initiativeCouncilAssigner,
            CommunityCalendar calendar) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.access = access;
        this.bodies = bodies;
        this.table = table;
        this.initiativeCouncilAssigner = initiativeCouncilAssigner;
        this.calendar = calendar;
    }

    @Override
    public Movable find(Target target) {
        return new Movable(access.requireNameAccess(target.id("problem.initiative-not-found")));
    }

    @Override
    public String page(Movable subject) {
        return "/initiatives/" + subject.initiative().id() + "/direction";
    }

    @Override
    public Permission permission(Movable subject) {
        return bodyAdminPermission
                .permission()
                .unless(!subject.initiative().status().open(), () -> new StateConflict("problem.initiative-is.CLOSED"));
    }

    @Override
    public Permission precondition(Movable subject) {
        return initiativeCouncilAssigner.movable(subject.initiative());
    }

    /** The councils to which the initiative can move. */
    public List<Body> destinations(Initiative initiative) {
        return bodies.all().stream()
                .filter(it -> it.kind() == BodyKind.PROMOTER_COUNCIL
                        && !it.retired()
                        && !it.id().equals(initiative.body()))
                .filter(it -> it.initiative() == null || initiative.id().equals(it.initiative()))
                .toList();
    }

    @Override
    public None execute(Movable subject, CouncilMove input, InputCheck check) {
        Initiative initiative = subject.initiative();
        Optional<Body> chosen = destinations(initiative).stream()
                .filter(it -> it.id().toString().equals(input.council()))
                .findFirst();
        if (chosen.isEmpty()) {
            check.add(FieldError.of(
                    "council", input.council() == null || input.council().isEmpty() ? "required" : "option"));
        }
        String grounds = check.grounds(input.grounds());
        check.validate();
        Body council = table.lock(chosen.orElseThrow().id(), calendar.today());
        council.active().require();
        if (initiative.directors().stream().anyMatch(it -> bodies.chairedBy(it).contains(council.id()))) {
            throw new StateConflict("problem.chair-directs");
        }
        initiativeCouncilAssigner.assign(initiative.id(), council, grounds);
        return None.NONE;
    }
}
