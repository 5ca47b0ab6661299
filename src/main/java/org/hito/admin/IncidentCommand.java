package org.hito.admin;

import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;

/** A command on an incident, that is, a failed process step. It takes the incident's id, and only administrators may run it. */
abstract class IncidentCommand<I> implements InputCommand<String, I, None>, SubjectLoader<String> {

    private final People people;

    IncidentCommand(People people) {
        this.people = people;
    }

    @Override
    public Permission permission(String incident) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public String find(Target target) {
        return target.text("id");
    }

    @Override
    public String page(String incident) {
        return "/incidents";
    }
}
