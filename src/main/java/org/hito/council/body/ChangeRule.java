package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * An administrator changes a council's voting rule (quorum, majority and deadlines) from a given date on. Open votes
 * keep the rule with which they opened.
 */
@CommandRoute(
        name = "change-rule",
        summary = "Schedule a new voting rule for a body",
        page = "/bodies/{id}/rule",
        api = "POST /api/bodies/{id}/rules",
        operation = "rule_addRule",
        status = HttpStatus.CREATED,
        customPage = true)
public class ChangeRule implements InputCommand<Body, ChangeRule.NewRule, RuleVersion>, InlineEdit<Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final RuleVersions versions;
    private final CommunityCalendar calendar;
    private final BodyAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final CouncilChangeNotifications notifications;

    ChangeRule(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            RuleVersions versions,
            CommunityCalendar calendar,
            BodyAuditWriter auditLog,
            CurrentUser currentUser,
            Clock clock,
            CouncilChangeNotifications notifications) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.versions = versions;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.notifications = notifications;
    }

    /** @param from the first day on which new rounds use the rule; today if omitted */
    public record NewRule(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            CouncilRule settings,

            @Nullable LocalDate from) {}

    @Override
    public Permission permission(Body body) {
        return bodyAdminPermission.permission();
    }

    @Override
    public List<EditField> fields(Body body, Target posted) {
        return fields(body.rule());
    }

    public List<EditField> fields(CouncilRule rule) {
        return List.of(
                new EditField("pack", "conflict.rule-pack", rule.pack(), it -> "council.rule.pack." + it + ".name"),
                EditField.of("quorum", "council.rule.quorum.label", rule.quorum()),
                EditField.choice("quorumBy", "council.rule.quorum-by.label", rule.quorumBy(), "QuorumBy"),
                EditField.of("secondCallQuorum", "council.rule.second.label", rule.secondCallQuorum()),
                EditField.of("threshold", "council.rule.threshold.label", rule.threshold()),
                EditField.choice("thresholdOf", "council.rule.base.label", rule.thresholdOf(), "ThresholdBase"),
                EditField.of("minimumApprovals", "council.rule.minimum.label", rule.minimumApprovals()),
                EditField.of("maximumRejections", "council.rule.maximum.label", rule.maximumRejections()),
                EditField.choice("ballotsShown", "council.rule.shown.label", rule.ballotsShown(), "BallotsShown"),
                EditField.of("workingDaysOpen", "council.rule.days.label", rule.workingDaysOpen()),
                EditField.of("noticeDays", "council.rule.notice.label", rule.noticeDays()),
                EditField.choice("conditionsBy", "council.rule.conditions-by.label", rule.conditionsBy(), "WaivedBy"),
                EditField.of("shortNotice", "council.rule.short-notice.label", rule.shortNotice()),
                EditField.of("tieBreakByChair", "council.rule.tie-break.label", rule.tieBreakByChair()),
                EditField.of("writtenByAll", "council.rule.written-by-all.label", rule.writtenByAll()),
                EditField.of("substitutes", "council.rule.substitutes.label", rule.substitutes()),
                EditField.of("choicesInWriting", "council.rule.choices-in-writing.label", rule.choicesInWriting()),
                EditField.of("secretBallot", "council.rule.secret-ballot.label", rule.secretBallot()),
                EditField.of(
                        "waitForAllPresent",
                        "council.rule.wait-for-all-present.label",
                        Boolean.TRUE.equals(rule.waitForAllPresent())),
                EditField.of("from", "council.rule.from.label", null));
    }

    @Override
    public ChangeLog changes(Body body) {
        return ChangeLog.of(AuditStream.body(body.id()), CouncilAuditEvents.RULE_CHANGED);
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
        RuleReachability.check(rule, table.seats(id, today).size());
        RuleVersion before = versions.of(id).get(0);
        if (before.rule().hasSameSettings(rule) && !before.from().isAfter(from)) {
            return before;
        }
        RuleVersion next = new RuleVersion(id, before.version() + 1, from, rule, currentUser.person(), now);
        versions.add(next);
        auditLog.ruleChanged(body, before.rule(), next);
        notifications.ruleChanged(body, from);
        return next;
    }
}
