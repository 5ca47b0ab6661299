package org.hito.creation.phase.web;

import java.time.LocalDate;
import java.util.Set;
import java.util.UUID;
import org.hito.creation.phase.HoldInitiative;
import org.hito.creation.phase.ReplanMilestone;
import org.hito.creation.phase.ReplanMilestone.NewDate;
import org.hito.creation.phase.ResumeInitiative;
import org.hito.creation.phase.WithdrawInitiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentAct;
import org.springframework.stereotype.Component;

/** Acts of a director outside of tasks, the same for page and interface. */
@Component
public class InitiativeActs {

    private final InitiativeAccess access;
    private final HoldInitiative hold;
    private final ResumeInitiative resume;
    private final WithdrawInitiative withdraw;
    private final ReplanMilestone replan;
    private final CommunityCalendar calendar;
    private final FormSubmission submission;

    InitiativeActs(
            InitiativeAccess access,
            HoldInitiative hold,
            ResumeInitiative resume,
            WithdrawInitiative withdraw,
            ReplanMilestone replan,
            CommunityCalendar calendar,
            FormSubmission submission) {
        this.access = access;
        this.hold = hold;
        this.resume = resume;
        this.withdraw = withdraw;
        this.replan = replan;
        this.calendar = calendar;
        this.submission = submission;
    }

    public void hold(UUID initiative, SentAct sent) {
        access.as(initiative, TeamRole.DIRECTOR);
        Act act = submission.act("hold", sent.others());
        String grounds = act.grounds(sent.grounds());
        LocalDate until = act.dayIfAny("until", sent.until(), calendar);
        act.refuseIfInvalid();
        hold.execute(initiative, grounds, until);
    }

    public void resume(UUID initiative, SentAct sent) {
        resume.execute(initiative, grounds(initiative, "resume", sent));
    }

    public void withdraw(UUID initiative, SentAct sent) {
        withdraw.execute(initiative, grounds(initiative, "withdraw", sent));
    }

    public void plan(UUID initiative, SentPlan sent) {
        access.as(initiative, TeamRole.DIRECTOR);
        Act act = submission.act("plan", sent.others());
        NewDate wanted = newDate(initiative, act, sent);
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        replan.execute(initiative, wanted, grounds);
    }

    /** What the same plan would move; reasons are not asked for before it is meant. */
    public PlanPreview preview(UUID initiative, SentPlan sent) {
        access.as(initiative, TeamRole.DIRECTOR);
        Act act = submission.act("plan", sent.others());
        NewDate wanted = newDate(initiative, act, sent);
        act.groundsIfAny(sent.grounds());
        act.refuseIfInvalid();
        return PlanPreview.of(replan.preview(initiative, wanted));
    }

    private NewDate newDate(UUID initiative, Act act, SentPlan sent) {
        Phase phase = act.choice("phase", sent.phase(), Phase.values());
        LocalDate planned = act.anyDay("planned", sent.planned(), calendar);
        NewDate wanted = new NewDate(phase, planned, Boolean.TRUE.equals(sent.following()));
        act.between(Set.of("phase", "planned"), () -> replan.check(initiative, wanted));
        return wanted;
    }

    /** The grounds of an act that takes nothing else; {@code until} is let pass, as the contract shows it. */
    private String grounds(UUID initiative, String name, SentAct sent) {
        access.as(initiative, TeamRole.DIRECTOR);
        Act act = submission.act(name, sent.others());
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        return grounds;
    }
}
