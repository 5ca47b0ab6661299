package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.RulePack;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

/** An administrator creates a council or committee. It has no seats yet. */
@CommandRoute(
        name = "add-body",
        summary = "Add a body without seats",
        page = "/bodies",
        operation = "body_add",
        status = HttpStatus.CREATED,
        notice = "council.body.added",
        back = "/bodies",
        errors = CommandRoute.Errors.ALL)
public class AddBody implements InputCommand<None, AddBody.NewBody, Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final RuleVersions versions;
    private final InitiativeCouncilAssigner ofInitiative;
    private final CommunityCalendar calendar;
    private final BodyAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    AddBody(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            RuleVersions versions,
            InitiativeCouncilAssigner ofInitiative,
            CommunityCalendar calendar,
            BodyAuditWriter auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.versions = versions;
        this.ofInitiative = ofInitiative;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /**
     * @param initiative the initiative that it belongs to, required for an advisory council; if omitted, the body belongs to
     *     the community
     */
    public record NewBody(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            BodyKind kind,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String name,

            @Nullable CouncilRule settings,
            @Nullable UUID initiative) {}

    @Override
    public Permission permission(None subject) {
        return bodyAdminPermission.permission();
    }

    @Override
    public Body execute(None subject, NewBody input, InputCheck check) {
        return add(
                RequiredFields.value(input.kind(), "kind"),
                RequiredFields.name(input.name(), "name", check),
                input.settings() == null
                        ? CouncilRule.DEFAULT
                        : input.settings().replacing(CouncilRule.DEFAULT),
                input.initiative(),
                false);
    }

    /** The page names a rule pack instead of sending the settings. */
    @Override
    public NewBody fromPage(Target target) {
        SimpleTypeConverter converter = new SimpleTypeConverter();
        BodyKind kind = converter.convertIfNecessary(target.parameter("kind"), BodyKind.class);
        String name = target.parameter("name");
        String pack = target.parameter("pack");
        Optional<CouncilRule> rule = pack == null
                ? Optional.of(CouncilRule.SIMPLE)
                : RulePack.find(pack).map(RulePack::rule);
        if (kind == null || name == null || rule.isEmpty()) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
        }
        return new NewBody(
                kind,
                name,
                rule.get().withWaitForAllPresent(CouncilRule.DEFAULT.waitForAllPresent()),
                converter.convertIfNecessary(target.parameter("initiative"), UUID.class));
    }

    @Override
    public Redirect redirect(None subject, Body added, Redirect standard) {
        return standard.to("/bodies/" + added.id());
    }

    /** Adds a body that is marked as part of the demonstration. */
    @Transactional
    public Body addToDemonstration(BodyKind kind, String name, CouncilRule rule, @Nullable UUID initiative) {
        permission(None.NONE).require();
        return add(kind, name, rule, initiative, true);
    }

    /** The caller checks the permission. */
    Body add(BodyKind kind, String name, CouncilRule rule, @Nullable UUID initiative, boolean demo) {
        kind.mustAccept(rule);
        kind.mustBelong(initiative);
        if (initiative != null) {
            ofInitiative.mustTake(initiative, kind);
        }
        Instant now = clock.instant();
        Body body = new Body(UUID.randomUUID(), kind, name.strip(), rule, 1, initiative, demo, now, List.of(), null);
        try {
            table.add(body);
        } catch (DuplicateKeyException e) {
            throw StateConflict.harmless("problem.body-exists", name);
        }
        versions.add(new RuleVersion(body.id(), 1, calendar.dayOf(now), rule, currentUser.person(), now));
        auditLog.added(body, calendar.dayOf(now));
        if (initiative != null) {
            ofInitiative.assign(initiative, body, null);
        }
        return body;
    }
}
