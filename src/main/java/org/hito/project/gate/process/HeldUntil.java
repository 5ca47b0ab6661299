package org.hito.project.gate.process;

import java.time.LocalDate;
import java.util.Date;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN model the time at which a project's hold expires: the end of its last day. */
@Component("heldUntil")
public class HeldUntil implements ModelBean {

    private final Projects projects;
    private final CommunityCalendar calendar;

    HeldUntil(Projects projects, CommunityCalendar calendar) {
        this.projects = projects;
        this.calendar = calendar;
    }

    public Date of(DelegateExecution execution) {
        LocalDate until = projects.get(ProjectKey.of(execution)).heldUntil();
        return Date.from(until == null ? CommunityCalendar.NEVER : calendar.endOf(until));
    }
}
