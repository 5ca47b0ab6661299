package org.hito.council.body;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Gives a body another rule from a date on. Open rounds keep the rule with which they opened. */
@CommandRoute(
        name = "change-rule",
        summary = "Schedule a new voting rule for a body",
        page = "/bodies/{id}/rule",
        api = "POST /api/bodies/{id}/rules",
        operation = "rule_addRule",
        status = HttpStatus.CREATED,
        customPage = true)
public class ChangeRule implements InputCommand<Body, ChangeRule.NewRule, RuleVersion> {

    private final Administration administration;
    private final BodyTable table;
    private final RuleVersions versions;
    private final CommunityCalendar calendar;
    private final BodyTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    ChangeRule(
            Administration administration,
            BodyTable table,
            RuleVersions versions,
            CommunityCalendar calendar,
            BodyTrail trail,
            CurrentActor currentActor,
            Clock clock) {
        this.administration = administration;
        this.table = table;
        this.versions = versions;
        this.calendar = calendar;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** @param from first day on which rounds open by it, today if left out */
    public record NewRule(@Nullable CouncilRule settings, @Nullable LocalDate from) {}

    @Override
    public Permission permission(Body body) {
        return administration.permission();
    }

    /** Returns the newest version. No version is added if the newest one has the same rule and begins no later. */
    @Override
    public RuleVersion execute(Body body, NewRule input, InputCheck check) {
        CouncilRule rule = RequiredFields.value(input.settings(), "settings");
        LocalDate from = Objects.requireNonNullElse(input.from(), calendar.today());
        return change(body, rule.replacing(table.get(body.id(), from).rule()), from);
    }

    /** The caller has locked the body and checked the permission. */
    RuleVersion change(Body body, CouncilRule rule, LocalDate from) {
        UUID id = body.id();
        Instant now = clock.instant();
        LocalDate today = calendar.dayOf(now);
        if (calendar.past(from)) {
            throw BadInput.byRule("problem.rule-from-is-past");
        }
        body.kind().mustAccept(rule);
        ReachableRule.check(rule, table.seats(id, today).size());
        RuleVersion before = versions.of(id).get(0);
        if (before.rule().hasSameSettings(rule) && !before.from().isAfter(from)) {
            return before;
        }
        RuleVersion next = new RuleVersion(id, before.version() + 1, from, rule, currentActor.person(), now);
        versions.add(next);
        trail.ruleChanged(body, before.rule(), next);
        return next;
    }
}
