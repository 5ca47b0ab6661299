package org.hito.project.money;

import java.util.ArrayList;
import java.util.List;
import org.hito.form.FieldError;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.organisation.register.ActorKind;
import org.hito.project.money.RecordSpendingForm.Destination;
import org.hito.project.register.Project;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/**
 * Enforces the rule that an initiative gives no money to firms, either as support or by paying a project's
 * beneficiaries.
 */
@Component
class NoMoneyToFirms {

    private final FirmsOfCluster firms;

    NoMoneyToFirms(FirmsOfCluster firms) {
        this.firms = firms;
    }

    List<FieldError> check(Project project, Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        answers.text("purpose")
                .filter(Destination.SUPPORT_TO_FIRM.name()::equals)
                .ifPresent(it -> errors.add(error("purpose")));
        answers.text("payee").filter(it -> benefits(project, it)).ifPresent(it -> errors.add(error("payee")));
        return errors;
    }

    /** Whether the payee is a firm of the cluster or a beneficiary of the project. */
    boolean benefits(Project project, String payee) {
        String name = FirmsOfCluster.normalise(payee);
        return firms.of(project.initiative()).test(payee)
                || project.partners().stream()
                        .anyMatch(it -> it.kind() == ActorKind.FIRM
                                && FirmsOfCluster.normalise(it.name()).equals(name));
    }

    private static FieldError error(String field) {
        return FieldError.byRule(field, "no-money-to-firms");
    }
}
