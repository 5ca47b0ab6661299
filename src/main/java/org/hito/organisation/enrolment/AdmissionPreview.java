package org.hito.organisation.enrolment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.organisation.register.ActorFacts;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.RegisterPreview;
import org.springframework.stereotype.Component;

/** Shows what {@link Admission} would decide about the firms in a form, before the form is submitted. */
@Component
public class AdmissionPreview {

    /** @param reasons codes for {@link Eligibility#messageKey} */
    public record Outcome(EnrolmentStatus status, List<String> reasons) {}

    private final RegisterPreview register;
    private final EnrolmentTable enrolments;
    private final AdmissionTable table;
    private final EligibilityRules eligibility;

    AdmissionPreview(
            RegisterPreview register, EnrolmentTable enrolments, AdmissionTable table, EligibilityRules eligibility) {
        this.register = register;
        this.enrolments = enrolments;
        this.table = table;
        this.eligibility = eligibility;
    }

    /** Organisations that are not firms have no outcome. */
    public Map<ActorFacts, Outcome> of(UUID initiative, List<ActorFacts> rows) {
        if (rows.isEmpty()) {
            return Map.of();
        }
        List<Organisation> organisations = register.after(initiative, rows);
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        Map<UUID, AdmissionTable.Elsewhere> elsewhere = table.elsewhere(
                initiative, organisations.stream().map(Organisation::id).toList());
        EligibilityRules.Current rules = eligibility.current();
        Map<ActorFacts, Outcome> outcomes = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            ActorFacts row = rows.get(i);
            Organisation firm = organisations.get(i);
            Enrolment last = known.get(firm.id());
            if (last != null && !Admission.asked(last)) {
                outcomes.put(row, new Outcome(last.status(), last.reasons()));
            } else if (firm.kind() == ActorKind.FIRM) {
                ChainLink link = row.chainLink() == null ? Participation.link(firm, last) : row.chainLink();
                AdmissionTable.Elsewhere others = elsewhere.get(firm.id());
                List<String> reasons = Admission.reasons(rules.evaluate(firm, link, others), others);
                outcomes.put(row, new Outcome(Admission.status(reasons), reasons));
            }
        }
        return outcomes;
    }
}
