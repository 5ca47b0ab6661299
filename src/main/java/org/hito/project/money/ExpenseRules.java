package org.hito.project.money;

import java.util.ArrayList;
import java.util.List;
import org.hito.form.FieldError;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Project;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/** Validates the payee, purpose and date of a project's expense. */
@Component
class ExpenseRules {

    private final NoMoneyToFirms noMoneyToFirms;
    private final CommunityCalendar calendar;

    ExpenseRules(NoMoneyToFirms noMoneyToFirms, CommunityCalendar calendar) {
        this.noMoneyToFirms = noMoneyToFirms;
        this.calendar = calendar;
    }

    List<FieldError> check(Project project, Answers answers) {
        List<FieldError> errors = new ArrayList<>(noMoneyToFirms.check(project, answers));
        errors.addAll(answers.notInFuture("spentOn", calendar));
        errors.addAll(answers.notBefore(
                "spentOn", calendar.dayOf(project.budget().since().orElse(project.proposedAt()))));
        return errors;
    }
}
