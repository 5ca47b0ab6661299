package org.hito.identity.provider;

import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Removes a person from the list of people who are waiting for access. */
@CommandRoute(
        name = "dismiss-newcomer",
        summary = "Remove a newcomer from the list",
        page = "/newcomers/{id:uuid}/dismiss",
        operation = "newcomers_dismissNewcomer",
        status = HttpStatus.NO_CONTENT)
class DismissNewcomer implements ButtonCommand<UUID, None>, SubjectLoader<UUID> {

    private final Newcomers newcomers;
    private final People people;

    DismissNewcomer(Newcomers newcomers, People people) {
        this.newcomers = newcomers;
        this.people = people;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.newcomer-not-found");
    }

    @Override
    public String page(UUID newcomer) {
        return "/newcomers";
    }

    @Override
    public Permission permission(UUID newcomer) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(UUID newcomer) {
        newcomers.dismiss(newcomer);
        return None.NONE;
    }
}
