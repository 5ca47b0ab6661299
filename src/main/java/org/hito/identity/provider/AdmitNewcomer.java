package org.hito.identity.provider;

import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Creates an account for a person who signed in at an identity provider and is waiting for access. The result is the
 * person's name.
 */
@CommandRoute(
        name = "admit-newcomer",
        summary = "Create an account for a newcomer",
        page = "/newcomers/{id:uuid}/let-in",
        operation = "newcomers_letNewcomerIn",
        status = HttpStatus.NO_CONTENT,
        customPage = true)
public class AdmitNewcomer implements InputCommand<UUID, AdmitNewcomer.GivenRoles, String>, SubjectLoader<UUID> {

    public record GivenRoles(@Nullable Set<Role> roles) {}

    private final Newcomers newcomers;
    private final People people;

    AdmitNewcomer(Newcomers newcomers, People people) {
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
    public String execute(UUID newcomer, GivenRoles input, InputCheck check) {
        return newcomers.admit(newcomer, Objects.requireNonNullElse(input.roles, Set.of()));
    }
}
