package org.hito.organisation.enrolment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Permission;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;

/**
 * Updates the eligibility of an initiative's firms after the region's list of municipalities has changed. It never removes a
 * firm that already participates.
 */
@CommandRoute(
        name = "apply-region-changes",
        summary = "Apply the verdicts that changed with the community's region; for the director",
        page = "/initiatives/{id}/region-changes",
        notice = "region.applied",
        back = "/initiatives/{id}/enrolments",
        errors = CommandRoute.Errors.ALL)
public class ApplyRegionChanges implements ButtonCommand<Initiative, ApplyRegionChanges.AppliedVerdicts> {

    public record AppliedVerdicts(List<RegionChanges.ChangedVerdict> items) {}

    private final RegionChanges changes;
    private final Admission admission;
    private final EligibilityRecheckListener eligibilityRecheckListener;
    private final ParticipantRegister register;
    private final InitiativeAccess access;
    private final InAppNotifications inAppNotifications;

    ApplyRegionChanges(
            RegionChanges changes,
            Admission admission,
            EligibilityRecheckListener eligibilityRecheckListener,
            ParticipantRegister register,
            InitiativeAccess access,
            InAppNotifications inAppNotifications) {
        this.changes = changes;
        this.admission = admission;
        this.eligibilityRecheckListener = eligibilityRecheckListener;
        this.register = register;
        this.access = access;
        this.inAppNotifications = inAppNotifications;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    @Override
    public AppliedVerdicts execute(Initiative initiative) {
        UUID id = initiative.id();
        List<RegionChanges.Change> all = changes.changes(id);
        Map<UUID, @Nullable ChainLink> toJudge = new HashMap<>();
        for (RegionChanges.Change it : all) {
            if (it.enrolment().takesPart()) {
                eligibilityRecheckListener.review(it.enrolment(), it.evaluation());
            } else {
                toJudge.put(it.firm().id(), it.link());
            }
        }
        admission.evaluate(id, toJudge);
        for (RegionChanges.Change it : all) {
            // A firm that was proposed and rejected is not yet among the initiative's organisations.
            ChainLink link = it.link();
            if (!it.enrolment().takesPart() && it.after() == EnrolmentStatus.ENROLLED && link != null) {
                register.enrol(id, it.firm(), link);
            }
        }
        inAppNotifications.withdraw(RegionChanges.NOTICE, id, Map.of());
        return new AppliedVerdicts(
                all.stream().map(RegionChanges.Change::verdict).toList());
    }
}
