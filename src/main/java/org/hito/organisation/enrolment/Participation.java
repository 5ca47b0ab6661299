package org.hito.organisation.enrolment;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks whether a firm may use what an initiative offers its participants: free services, networks, anchor firms and
 * export support. Missing data exclude a firm just as a failed eligibility rule does. A firm without an enrolment is
 * checked against the same rules: if it passes, it may get a free service without becoming a participant.
 */
@Component
public class Participation {

    private final ParticipantRegister register;
    private final EnrolmentTable enrolments;
    private final AdmissionTable table;
    private final Organisations organisations;
    private final EligibilityRules eligibility;

    Participation(
            ParticipantRegister register,
            EnrolmentTable enrolments,
            AdmissionTable table,
            Organisations organisations,
            EligibilityRules eligibility) {
        this.register = register;
        this.enrolments = enrolments;
        this.table = table;
        this.organisations = organisations;
        this.eligibility = eligibility;
    }

    /** Firms that take part in the initiative, by name. */
    public List<RegisteredParticipant> firms(UUID initiative) {
        return register.of(initiative).stream()
                .filter(it -> it.actor().kind() == ActorKind.FIRM && it.takesPart())
                .toList();
    }

    /** The same firms as form options. */
    public List<FormOption> options(UUID initiative) {
        return firms(initiative).stream()
                .map(it ->
                        new FormOption(it.organisation().toString(), it.actor().name()))
                .distinct()
                .toList();
    }

    /** The given firms that the rules do not admit, or not yet. */
    public Set<UUID> outside(UUID initiative, Collection<UUID> firms) {
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        Rules rules = rules(initiative, firms);
        Set<UUID> outside = new HashSet<>(firms);
        organisations.known(firms).stream()
                .filter(it -> objections(rules, it, known.get(it.id())).isEmpty())
                .forEach(it -> outside.remove(it.id()));
        return outside;
    }

    /** Each value is loaded lazily, once for all firms. */
    private record Rules(
            Supplier<EligibilityRules.Current> current,
            Supplier<Map<UUID, AdmissionTable.OtherInitiatives>> elsewhere) {}

    private Rules rules(UUID initiative, Collection<UUID> firms) {
        return new Rules(
                SingletonSupplier.of(eligibility::current),
                SingletonSupplier.of(() -> table.otherInitiatives(initiative, List.copyOf(firms))));
    }

    /** @throws FirmNotAdmitted with the failed rules or missing data */
    public void mustTakePart(UUID initiative, UUID firm) {
        Organisation named = organisations.known(firm);
        objections(
                        rules(initiative, List.of(firm)),
                        named,
                        enrolments.last(initiative).get(firm))
                .ifPresent(reasons -> {
                    throw new FirmNotAdmitted(named.name(), reasons);
                });
    }

    /** @param named the ids from a form; the form itself rejects those that are not firms */
    public void mustTakePart(UUID initiative, Stream<String> named) {
        Set<UUID> ids = new HashSet<>();
        named.map(Ids::find).flatMap(Optional::stream).forEach(ids::add);
        organisations.firms(ids).forEach(it -> mustTakePart(initiative, it.id()));
    }

    /**
     * The codes of the rules that the firm fails, or empty if it is admitted. The list may be empty if the director declined
     * the firm.
     */
    private Optional<List<String>> objections(Rules rules, Organisation firm, @Nullable Enrolment last) {
        if (last != null && !Admission.needsEvaluation(last)) {
            return last.living() ? Optional.empty() : Optional.of(last.reasons());
        }
        AdmissionTable.OtherInitiatives otherInitiatives =
                rules.elsewhere().get().get(firm.id());
        List<String> reasons = Admission.reasons(
                rules.current().get().evaluate(firm, link(firm, last), otherInitiatives), otherInitiatives);
        return reasons.isEmpty() ? Optional.empty() : Optional.of(reasons);
    }

    static @Nullable ChainLink link(Organisation firm, @Nullable Enrolment last) {
        ChainLink lastLink = last == null ? null : last.chainLink();
        return lastLink != null || firm.chainLinks().isEmpty()
                ? lastLink
                : firm.chainLinks().get(0);
    }
}
