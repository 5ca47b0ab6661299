package org.hito.organisation.enrolment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.community.SettingChanged;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Finds the firms whose place is now judged differently than in their stored verdict, as after a change of the region, and
 * notifies the directors of their initiatives.
 */
@Component
public class RegionChanges {

    static final String NOTICE = "region.changed";

    /**
     * @param before the stored status
     * @param after the status that applying the change gives. A firm that takes part becomes TO_DECIDE at worst
     */
    public record ChangedVerdict(
            UUID organisation,
            String firm,
            @Nullable String municipality,
            EnrolmentStatus before,
            EnrolmentStatus after) {}

    record Change(
            Enrolment enrolment,
            Organisation firm,
            @Nullable ChainLink link,
            Decisions.Evaluation evaluation,
            EnrolmentStatus after) {

        ChangedVerdict verdict() {
            return new ChangedVerdict(firm.id(), firm.name(), firm.municipality(), enrolment.status(), after);
        }
    }

    private final EnrolmentTable enrolments;
    private final AdmissionTable table;
    private final Organisations organisations;
    private final EligibilityRules eligibility;
    private final RegionSetting setting;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;

    RegionChanges(
            EnrolmentTable enrolments,
            AdmissionTable table,
            Organisations organisations,
            EligibilityRules eligibility,
            RegionSetting setting,
            Initiatives initiatives,
            InAppNotifications inAppNotifications) {
        this.enrolments = enrolments;
        this.table = table;
        this.organisations = organisations;
        this.eligibility = eligibility;
        this.setting = setting;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
    }

    /** By firm name. The caller checks the permission. */
    public List<ChangedVerdict> of(UUID initiative) {
        return changes(initiative).stream().map(Change::verdict).toList();
    }

    List<Change> changes(UUID initiative) {
        Region region = setting.current();
        Map<UUID, Enrolment> last = enrolments.last(initiative);
        List<Organisation> moved = organisations.known(last.keySet()).stream()
                .filter(it -> it.kind() == ActorKind.FIRM)
                .filter(it -> crossed(region, it.municipality(), reason(Objects.requireNonNull(last.get(it.id())))))
                .sorted(Comparator.comparing(Organisation::name))
                .toList();
        if (moved.isEmpty() || !setting.isApplied()) {
            return List.of();
        }
        EligibilityRules.Current rules = eligibility.current();
        Map<UUID, AdmissionTable.OtherInitiatives> elsewhere = table.otherInitiatives(
                initiative, moved.stream().map(Organisation::id).toList());
        return moved.stream()
                .flatMap(it ->
                        change(rules, it, Objects.requireNonNull(last.get(it.id())), elsewhere.get(it.id())).stream())
                .toList();
    }

    private static Optional<Change> change(
            EligibilityRules.Current rules,
            Organisation firm,
            Enrolment enrolment,
            AdmissionTable.@Nullable OtherInitiatives otherInitiatives) {
        ChainLink link = Participation.link(firm, enrolment);
        Decisions.Evaluation evaluation = rules.evaluate(firm, link, otherInitiatives);
        List<String> reasons = Eligibility.reasons(evaluation);
        if (Eligibility.placeReason(reasons).equals(reason(enrolment))) {
            return Optional.empty();
        }
        if (enrolment.takesPart()) {
            EnrolmentStatus after =
                    enrolment.checked(reasons, evaluation.reference()).status();
            return enrolment.isOutdatedBy(reasons)
                    ? Optional.of(new Change(enrolment, firm, link, evaluation, after))
                    : Optional.empty();
        }
        return Admission.needsEvaluation(enrolment)
                ? Optional.of(new Change(
                        enrolment,
                        firm,
                        link,
                        evaluation,
                        Admission.status(Admission.reasons(evaluation, otherInitiatives))))
                : Optional.empty();
    }

    private static String reason(Enrolment enrolment) {
        return Eligibility.placeReason(enrolment.reasons());
    }

    private static boolean crossed(Region region, @Nullable String place, String storedReason) {
        if (place == null || place.isBlank()) {
            return false;
        }
        if (region.contains(place)) {
            return !storedReason.isEmpty();
        }
        return !storedReason.equals(
                region.isUnclear(place) ? Eligibility.MUNICIPALITY_UNKNOWN : Eligibility.OUTSIDE_REGION);
    }

    @EventListener
    void on(SettingChanged changed) {
        if (changed.setting().equals(RegionSetting.NAME)) {
            inAppNotifications.withdrawAll(NOTICE);
            inAppNotifications.withdrawAll(UnknownPlaces.NOTICE);
            affectedInitiatives().forEach(this::notifyDirector);
        }
    }

    /** The open initiatives that may have such firms. */
    List<UUID> affectedInitiatives() {
        Region region = setting.current();
        return table.municipalities().stream()
                .filter(it -> crossed(region, it.municipality(), it.reason()))
                .map(AdmissionTable.Located::initiative)
                .distinct()
                .toList();
    }

    void notifyDirector(UUID initiative) {
        inAppNotifications.withdraw(NOTICE, initiative, Map.of());
        int count = changes(initiative).size();
        if (count > 0) {
            inAppNotifications.put(
                    List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), initiative)),
                    NOTICE,
                    Map.of(
                            "name",
                            initiatives.get(initiative).name(),
                            "count",
                            count,
                            "path",
                            "/initiatives/" + initiative + "/enrolments"),
                    initiative);
        }
    }
}
