package org.hito.admin.retention;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.RetentionHolds;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** An administrator ends a retention hold, which blocked the erasure of data during a legal case. */
@CommandRoute(
        name = "lift-retention-hold",
        summary = "Lift a retention hold",
        page = "/retention/holds/{id}/lift",
        operation = "keeping_lift",
        status = HttpStatus.NO_CONTENT,
        notice = "keeping.hold.lifted")
@Irreversible("confirm.lift-hold")
class LiftRetentionHold implements InputCommand<UUID, LiftRetentionHold.Lifting, None>, SubjectLoader<UUID> {

    public record Lifting(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String grounds) {}

    private final RetentionHolds holds;
    private final People people;

    LiftRetentionHold(RetentionHolds holds, People people) {
        this.holds = holds;
        this.people = people;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.hold-not-found");
    }

    @Override
    public @Nullable String title(UUID hold) {
        return holds.all().stream()
                .filter(it -> it.id().equals(hold))
                .findFirst()
                .map(it -> it.grounds())
                .orElse(null);
    }

    @Override
    public String page(UUID hold) {
        return "/retention";
    }

    @Override
    public Permission permission(UUID hold) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(UUID hold, Lifting input, InputCheck check) {
        String grounds = check.optionalGrounds(input.grounds);
        check.validate();
        holds.lift(hold, Objects.requireNonNullElse(grounds, ""));
        return None.NONE;
    }
}
