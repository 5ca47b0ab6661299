package org.hito.organisation.enrolment;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationCorrected;
import org.hito.organisation.register.OrganisationLocks;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantsCorrected;
import org.hito.organisation.register.ParticipantsNamed;
import org.hito.platform.CurrentUser;
import org.hito.platform.ListenerOrder;
import org.hito.workflow.engine.Decisions;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Decides whether a firm entered in a form or import may participate in an initiative. All callers share one
 * eligibility decision table, and the rule that a firm in two initiatives declares a primary one. A rejection throws no
 * exception: the firm stays listed in the initiative with the reasons.
 */
@Component
class Admission {

    private final EnrolmentTable enrolments;
    private final AdmissionTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Organisations organisations;
    private final Initiatives initiatives;
    private final EligibilityRules eligibility;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final OrganisationLocks organisationLocks;

    Admission(
            EnrolmentTable enrolments,
            AdmissionTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            Initiatives initiatives,
            EligibilityRules eligibility,
            CurrentUser currentUser,
            Clock clock,
            OrganisationLocks organisationLocks) {
        this.enrolments = enrolments;
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.initiatives = initiatives;
        this.eligibility = eligibility;
        this.currentUser = currentUser;
        this.clock = clock;
        this.organisationLocks = organisationLocks;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ParticipantsNamed event) {
        Map<UUID, @Nullable ChainLink> links = new HashMap<>();
        event.actors().forEach(it -> links.put(it.organisation(), it.link()));
        evaluate(event.initiative(), links);
    }

    /** An admission that rested on the earlier answers is decided again. A decision made by a person stays. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ParticipantsCorrected event) {
        Map<UUID, Enrolment> known = enrolments.last(event.initiative());
        Map<UUID, @Nullable ChainLink> links = new HashMap<>();
        event.actors().forEach(it -> links.put(it.organisation(), it.link()));
        List<Organisation> corrected = organisations.known(links.keySet());
        List<Organisation> admitted = corrected.stream()
                .filter(it -> isAdmittedByRules(known.get(it.id())))
                .toList();
        if (!admitted.isEmpty()) {
            judge(event.initiative(), admitted, links, known);
        }
        corrected.stream()
                .filter(it -> it.kind() != ActorKind.FIRM)
                .forEach(it -> table.deleteSuperseded(event.initiative(), it.id()));
    }

    static boolean isAdmittedByRules(@Nullable Enrolment known) {
        return known != null && known.status() == EnrolmentStatus.ENROLLED && known.decidedBy() == null;
    }

    /** Evaluates the firm again, because missing or wrong data may have been corrected. */
    @EventListener
    @Order(ListenerOrder.ADMIT_FIRMS)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(OrganisationCorrected event) {
        organisationLocks.lockInitiatives(event.organisation());
        for (Enrolment it : table.waiting(event.organisation())) {
            Map<UUID, @Nullable ChainLink> link = new HashMap<>();
            link.put(it.organisation(), it.chainLink());
            evaluate(it.initiative(), link);
        }
    }

    void evaluate(UUID initiative, Map<UUID, @Nullable ChainLink> links) {
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        List<Organisation> firms = organisations.firms(links.keySet()).stream()
                .filter(it -> needsEvaluation(known.get(it.id())))
                .toList();
        if (!firms.isEmpty()) {
            judge(initiative, firms, links, known);
        }
    }

    /** Whether the rules are evaluated again. A decision made by a person stays until the firm is proposed again. */
    static boolean needsEvaluation(@Nullable Enrolment known) {
        return known == null
                || known.status() == EnrolmentStatus.INCOMPLETE
                || known.status() == EnrolmentStatus.NOT_ELIGIBLE;
    }

    private void judge(
            UUID initiative,
            Collection<Organisation> firms,
            Map<UUID, @Nullable ChainLink> links,
            Map<UUID, Enrolment> known) {
        Map<UUID, AdmissionTable.OtherInitiatives> elsewhere = table.otherInitiatives(
                initiative, firms.stream().map(Organisation::id).toList());
        EligibilityRules.Current rules = eligibility.current();
        UUID by = Objects.requireNonNullElseGet(
                currentUser.get().person(), () -> initiatives.get(initiative).directing());
        for (Organisation firm : firms) {
            ChainLink givenLink = links.get(firm.id());
            ChainLink link = givenLink == null && !firm.chainLinks().isEmpty()
                    ? firm.chainLinks().get(0)
                    : givenLink;
            Decisions.Evaluation evaluation = rules.evaluate(firm, link, elsewhere.get(firm.id()));
            List<String> reasons = reasons(evaluation, elsewhere.get(firm.id()));
            Enrolment before = known.get(firm.id());
            Enrolment admitted = isAdmittedByRules(before) ? before : null;
            Enrolment made = new Enrolment(
                    admitted == null ? UUID.randomUUID() : admitted.id(),
                    initiative,
                    firm.id(),
                    firm.name(),
                    link,
                    null,
                    admitted == null ? by : admitted.requestedBy(),
                    admitted == null ? clock.instant() : admitted.requestedAt(),
                    status(reasons),
                    reasons,
                    evaluation.reference(),
                    null,
                    null,
                    null,
                    null,
                    null);
            if (before == null
                    || before.status() != made.status()
                    || before.chainLink() != link
                    || !before.reasons().equals(reasons)) {
                if (admitted == null) {
                    table.storeVerdict(made);
                } else {
                    table.updateAdmission(made);
                }
                auditLog.judged(made, evaluation);
            }
        }
    }

    static List<String> reasons(
            Decisions.Evaluation evaluation, AdmissionTable.@Nullable OtherInitiatives otherInitiatives) {
        List<String> reasons = new ArrayList<>(Eligibility.reasons(evaluation));
        if (otherInitiatives != null && otherInitiatives.initiatives() == 1 && !otherInitiatives.identified()) {
            reasons.add(Eligibility.NO_IDENTITY);
        }
        return reasons;
    }

    static EnrolmentStatus status(List<String> reasons) {
        if (reasons.isEmpty()) {
            return EnrolmentStatus.ENROLLED;
        }
        return Eligibility.UNKNOWN.containsAll(reasons) ? EnrolmentStatus.INCOMPLETE : EnrolmentStatus.NOT_ELIGIBLE;
    }
}
