package org.hito.organisation.enrolment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.RegisterPreview;
import org.jspecify.annotations.Nullable;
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

    /**
     * Organisations that are not firms have no outcome.
     *
     * @param corrected those whose directory data the rows would replace, with their new data
     */
    public Map<OrganisationFacts, Outcome> of(
            UUID initiative, List<OrganisationFacts> rows, List<Organisation> corrected) {
        if (rows.isEmpty()) {
            return Map.of();
        }
        List<Organisation> organisations = register.after(initiative, rows, corrected);
        List<Optional<Outcome>> found = of(
                initiative,
                organisations,
                i -> rows.get(i).chainLink(),
                corrected.stream().map(Organisation::id).toList());
        Map<OrganisationFacts, Outcome> outcomes = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            OrganisationFacts row = rows.get(i);
            found.get(i).ifPresent(it -> outcomes.put(row, it));
        }
        return outcomes;
    }

    /** @param links the chain link that was given for the organisation at an index */
    List<Optional<Outcome>> of(
            UUID initiative, List<Organisation> organisations, IntFunction<@Nullable ChainLink> links) {
        return of(initiative, organisations, links, List.of());
    }

    private List<Optional<Outcome>> of(
            UUID initiative,
            List<Organisation> organisations,
            IntFunction<@Nullable ChainLink> links,
            List<UUID> corrected) {
        Map<UUID, Enrolment> known = new HashMap<>(enrolments.last(initiative));
        known.values().removeIf(it -> corrected.contains(it.organisation()) && Admission.isAdmittedByRules(it));
        Map<UUID, AdmissionTable.OtherInitiatives> elsewhere = table.otherInitiatives(
                initiative, organisations.stream().map(Organisation::id).toList());
        EligibilityRules.Current rules = eligibility.current();
        List<Optional<Outcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < organisations.size(); i++) {
            Organisation firm = organisations.get(i);
            Enrolment last = known.get(firm.id());
            if (last != null && !Admission.needsEvaluation(last)) {
                outcomes.add(Optional.of(new Outcome(last.status(), last.reasons())));
            } else if (firm.kind() == ActorKind.FIRM) {
                ChainLink given = links.apply(i);
                ChainLink link = given == null ? Participation.link(firm, last) : given;
                AdmissionTable.OtherInitiatives others = elsewhere.get(firm.id());
                List<String> reasons = Admission.reasons(rules.evaluate(firm, link, others), others);
                outcomes.add(Optional.of(new Outcome(Admission.status(reasons), reasons)));
            } else {
                outcomes.add(Optional.empty());
            }
        }
        return outcomes;
    }
}
