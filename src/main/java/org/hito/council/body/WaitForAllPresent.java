package org.hito.council.body;

import java.util.ArrayDeque;
import java.util.Deque;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;

/**
 * Makes votes at a body's sessions stay open until everyone present has voted. It switches on {@code waitForAllPresent} in
 * the current voting rule and in the rules that are planned to follow it.
 */
@CommandRoute(
        name = "wait-for-all-present",
        summary = "Keep votes at a body's sessions open until everyone present has voted",
        page = "/bodies/{id}/rule/wait-for-all-present",
        notice = "council.rule.changed")
public class WaitForAllPresent implements ButtonCommand<Body, None> {

    private final ChangeRule changeRule;
    private final RuleVersions versions;
    private final CommunityCalendar calendar;

    WaitForAllPresent(ChangeRule changeRule, RuleVersions versions, CommunityCalendar calendar) {
        this.changeRule = changeRule;
        this.versions = versions;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Body body) {
        return changeRule.permission(body);
    }

    @Override
    public None execute(Body body) {
        Deque<RuleVersion> planned = new ArrayDeque<>();
        for (RuleVersion version : versions.of(body.id())) {
            boolean overridden = !planned.isEmpty()
                    && !version.from().isBefore(planned.getFirst().from());
            if (version.version() > body.ruleVersion() && !overridden) {
                planned.addFirst(version);
            }
        }
        changeRule.change(body, body.rule().withWaitForAllPresent(true), calendar.today());
        planned.forEach(it -> changeRule.change(body, it.rule().withWaitForAllPresent(true), it.from()));
        return None.NONE;
    }
}
