package org.hito.creation.phase;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/** The director sets the day of the launch, or lets it follow the third milestone again. */
@CommandRoute(
        name = "plan-launch",
        summary = "Set the planned day of the launch",
        page = "/initiatives/{id}/plan/launch",
        optionalBody = true,
        back = "/initiatives/{id}/plan",
        notice = "creation.launch.planned")
public class PlanLaunch implements InputCommand<Initiative, PlanLaunch.Request, None> {

    /** @param planned null for 30 days after the third milestone */
    @Schema(name = "LaunchPlan")
    public record Request(
            @Schema(format = "date") @Nullable String planned,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    private final InitiativeAccess access;
    private final PlannedDates dates;
    private final LaunchDates launches;
    private final CommunityCalendar calendar;

    PlanLaunch(InitiativeAccess access, PlannedDates dates, LaunchDates launches, CommunityCalendar calendar) {
        this.access = access;
        this.dates = dates;
        this.launches = launches;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public Permission precondition(Initiative initiative) {
        return Permission.granted()
                .unless(
                        !initiative.status().open() || initiative.launchedOn() != null,
                        () -> new StateConflict("problem.launch-not-plannable"));
    }

    @Override
    public None execute(Initiative initiative, Request input, InputCheck check) {
        LocalDate day =
                input.planned() == null || input.planned().isBlank() ? null : check.anyDay("planned", input.planned());
        check.validate();
        Milestone third = initiative.milestone(Phase.STRUCTURING);
        LocalDate first = third.status().approved() || third.planned().isBefore(calendar.today())
                ? calendar.today()
                : third.planned();
        if (day != null && day.isBefore(first)) {
            check.add(FieldError.notBefore("planned", first));
        }
        check.validate();
        if (!Objects.equals(day, launches.of(initiative.id()).chosen())) {
            dates.planLaunch(initiative.id(), day);
        }
        return None.NONE;
    }
}
