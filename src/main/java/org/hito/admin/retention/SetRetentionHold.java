package org.hito.admin.retention;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.RetentionHolds;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Places a retention hold, which blocks erasure during a legal case. */
@CommandRoute(
        name = "set-retention-hold",
        summary = "Place a retention hold on one person, one contact or all data",
        page = "/retention/holds",
        operation = "keeping_hold",
        status = HttpStatus.CREATED,
        notice = "keeping.hold.set",
        back = "/retention")
public class SetRetentionHold implements InputCommand<None, SetRetentionHold.NewHold, SetRetentionHold.CreatedHold> {

    /** @param about a person or contact, or null for everything */
    public record NewHold(
            @Nullable UUID about,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String grounds) {}

    @Schema(name = "MadeHold")
    public record CreatedHold(UUID id) {}

    private final RetentionHolds holds;
    private final People people;

    SetRetentionHold(RetentionHolds holds, People people) {
        this.holds = holds;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public CreatedHold execute(None none, NewHold input, InputCheck check) {
        String grounds = check.optionalGrounds(input.grounds);
        check.validate();
        return new CreatedHold(holds.set(input.about, Objects.requireNonNullElse(grounds, "")));
    }
}
