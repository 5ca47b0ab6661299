package org.hito.council.condition.web;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.council.condition.AskBody;
import org.hito.council.condition.ConditionAccess;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.ExtendCondition;
import org.hito.council.condition.FollowedCondition;
import org.hito.council.condition.Standing;
import org.hito.council.condition.WaiveCondition;
import org.hito.form.FieldError;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentAct;
import org.hito.command.SentGrounds;
import org.springframework.stereotype.Component;

/** Acts on a condition, the same for page and interface. */
@Component
class ConditionActs {

    private static final String EXTEND = "extend-condition";

    private final ConditionList conditions;
    private final ConditionAccess access;
    private final ExtendCondition extend;
    private final WaiveCondition waive;
    private final AskBody ask;
    private final CommunityCalendar calendar;
    private final FormSubmission submission;

    ConditionActs(
            ConditionList conditions,
            ConditionAccess access,
            ExtendCondition extend,
            WaiveCondition waive,
            AskBody ask,
            CommunityCalendar calendar,
            FormSubmission submission) {
        this.conditions = conditions;
        this.access = access;
        this.extend = extend;
        this.waive = waive;
        this.ask = ask;
        this.calendar = calendar;
        this.submission = submission;
    }

    /** What the acting person may do about each now: extend, waive, ask. */
    Function<FollowedCondition, List<String>> may(Collection<FollowedCondition> all) {
        Standing standing = access.standing(all);
        return it -> Stream.of(
                        extend.permission(it, standing).isGranted() ? "extend" : null,
                        waive.permission(it, standing).isGranted() ? "waive" : null,
                        ask.permission(it, standing).isGranted() ? "ask" : null)
                .filter(Objects::nonNull)
                .toList();
    }

    void extend(UUID id, SentAct sent) {
        FollowedCondition condition = conditions.visible(id);
        Act act = submission.act(EXTEND, sent.others());
        LocalDate until = act.day("until", sent.until(), calendar);
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        if (extend.permission(condition, access.standing(List.of(condition))).isGranted() && !until.isAfter(condition.due())) {
            submission.refuse(
                    EXTEND,
                    List.of(FieldError.notBefore("until", condition.due().plusDays(1))));
        }
        extend.execute(id, until, grounds);
    }

    /** Asks the body: to waive the condition, or where a day comes along to give it until then. */
    void ask(UUID id, SentAct sent) {
        conditions.visible(id);
        Act act = submission.act("ask-body-about-condition", sent.others());
        boolean longer = sent.until() != null && !sent.until().isBlank();
        LocalDate until = longer ? act.day("until", sent.until(), calendar) : null;
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        ask.execute(id, until, grounds);
    }

    void waive(UUID id, SentGrounds sent) {
        conditions.visible(id);
        Act act = submission.act("waive-condition", sent.others());
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        waive.execute(id, grounds);
    }
}
