package org.hito.operation.commentary;

import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the director's comment on an initiative for the management report, and redirects to a report that shows it.
 */
@CommandRoute(
        name = "write-report-comment",
        summary = "Write the director's comment for the management report",
        page = "/initiatives/{id}/report-comments/new",
        api = "POST /api/initiatives/{id}/report-comments",
        status = HttpStatus.CREATED,
        back = "/reports",
        notice = "report-comments.written")
@CommandForm(title = "report-comments.write")
class WriteReportComment extends AddRecord<Initiative, ReportComment> {

    private final CommunityCalendar calendar;

    WriteReportComment(Register<ReportComment> comments, CommunityCalendar calendar) {
        super(comments, initiative -> Map.of("initiative", initiative.id()));
        this.calendar = calendar;
    }

    /** The report links here with the last day of its period. */
    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, Initiative initiative, Target target) {
        String day = target.parameter("cutOff");
        return day == null || !day.matches("\\d{4}-\\d{2}-\\d{2}")
                ? form
                : form.about(day, form.initial().deepCopy().put("day", day));
    }

    @Override
    protected void complete(ObjectNode columns, Initiative initiative, FormInput input) {
        columns.put("written_on", calendar.today().toString());
    }

    @Override
    public Redirect redirect(Initiative initiative, ReportComment comment, Redirect standard) {
        String period = comment.day().equals(calendar.today())
                ? ""
                : "&from=" + comment.day().withDayOfYear(1) + "&to=" + comment.day();
        return standard.to("/reports?q=" + initiative.reference() + period);
    }
}
