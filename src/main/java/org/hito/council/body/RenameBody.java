package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import tools.jackson.databind.json.JsonMapper;

/** Renames a council or committee. Its decisions, sessions and minutes keep the name that it had at their time. */
@CommandRoute(
        name = "rename-body",
        summary = "Rename a body",
        page = "/bodies/{id}/rename",
        notice = "council.body.renamed",
        errors = CommandRoute.Errors.ALL)
class RenameBody implements InputCommand<Body, RenameBody.BodyName, Body>, InlineEdit<Body> {

    public record BodyName(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String name) {}

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RenameBody(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            BodyAuditWriter auditLog,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Body body) {
        return bodyAdminPermission.permission();
    }

    @Override
    public List<EditField> fields(Body body, Target posted) {
        return List.of(EditField.of("name", "council.body.name", body.name()));
    }

    @Override
    public ChangeLog changes(Body body) {
        return ChangeLog.of(AuditStream.body(body.id()), CouncilAuditEvents.BODY_RENAMED);
    }

    @Override
    public Body execute(Body body, BodyName input, InputCheck check) {
        String name = RequiredFields.name(input.name(), "name", check);
        if (name.equals(body.name())) {
            return body;
        }
        List<Map<String, String>> formerNames = Stream.concat(
                        body.formerNames().stream(), Stream.of(new Body.FormerName(body.name(), clock.instant())))
                .map(it -> Map.of("name", it.name(), "until", it.until().toString()))
                .toList();
        try {
            table.rename(body.id(), name, json.writeValueAsString(formerNames));
        } catch (DuplicateKeyException taken) {
            throw StateConflict.harmless("problem.body-exists", name);
        }
        auditLog.renamed(body, name, formerNames);
        return table.get(body.id(), calendar.today());
    }
}
