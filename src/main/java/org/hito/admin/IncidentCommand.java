package org.hito.admin;

import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;

/** A command on an incident, that is, a failed process step. It takes the incident's id, and only administrators may run it. */
interface IncidentCommand<I> extends InputCommand<String, I, None>, SubjectLoader<String> {

    @Override
    default String find(Target target) {
        return target.text("id");
    }

    @Override
    default String page(String incident) {
        return "/incidents";
    }
}
