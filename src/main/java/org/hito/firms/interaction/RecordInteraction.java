package org.hito.firms.interaction;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.teamwork.TodoWriter;
import org.springframework.http.HttpStatus;

/** A team member records a visit or a call, and optionally takes on a follow-up to-do. */
@CommandRoute(
        name = "record-interaction",
        summary = "Record a visit or a call to a firm, with an optional follow-up to-do",
        page = "/initiatives/{id}/interactions/new",
        api = "POST /api/initiatives/{id}/interactions",
        status = HttpStatus.CREATED,
        notice = "interaction.recorded")
@CommandForm(title = "interaction.record")
class RecordInteraction extends AddRecord<Initiative, Interaction> {

    static final String FOLLOW_UP_DUE = "followUpDue";

    private final TodoWriter todos;
    private final CommunityCalendar calendar;

    RecordInteraction(Register<Interaction> interactions, TodoWriter todos, CommunityCalendar calendar) {
        super(interactions, initiative -> Map.of("initiative", initiative.id()));
        this.todos = todos;
        this.calendar = calendar;
    }

    /** A follow-up without a title takes the subject, and one without a date is due in a week. */
    @Override
    public Interaction execute(Initiative initiative, FormInput input) {
        Interaction added = super.execute(initiative, input);
        Answers answers = new Answers(input.data());
        Optional<String> title = answers.text("followUp").filter(it -> !it.isBlank());
        Optional<LocalDate> due = answers.day(FOLLOW_UP_DUE);
        if (title.isPresent() || due.isPresent()) {
            todos.addFollowUp(
                    initiative.id(),
                    added.organisation(),
                    title.orElse(added.subject()),
                    due.orElse(calendar.today().plusWeeks(1)));
        }
        return added;
    }

    @Override
    public Redirect redirect(Initiative initiative, Interaction added, Redirect standard) {
        return standard.to(added.firmPage());
    }

    @Override
    public String location(Interaction added) {
        return "/api/interactions/" + added.id();
    }
}
