package org.hito.organisation.activity;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.form.FieldError;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.activity.OrganisationActivity.CiiuRevision;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Replaces an organisation's economic activity codes (CIIU, Colombia's ISIC). It is a separate command, so that API
 * clients that replace the organisation's other data do not erase the codes.
 */
@CommandRoute(
        name = "set-activity-codes",
        summary = "Set the CIIU codes of an organisation",
        page = "/actors/{id}/activity-codes",
        notice = "activity-codes.saved")
@CommandForm(title = "activity-codes.edit")
public class SetActivityCodes implements FormCommand<Organisation, OrganisationActivity>, Edit<Organisation> {

    record SetActivityCodesForm(
            CiiuRevision revision,
            @Nullable String mainCode,
            @Nullable String otherCodes) {}

    private final OrganisationActivities activities;
    private final Organisations organisations;
    private final ActivityTable table;

    SetActivityCodes(OrganisationActivities activities, Organisations organisations, ActivityTable table) {
        this.activities = activities;
        this.organisations = organisations;
        this.table = table;
    }

    @Override
    public Permission permission(Organisation organisation) {
        return organisations.permission();
    }

    @Override
    public Permission precondition(Organisation organisation) {
        return Permission.granted()
                .unless(
                        organisations.mergedInto(organisation.id()).isPresent(),
                        () -> StateConflict.harmless("problem.merged-already", organisation.name()));
    }

    @Override
    public ChangeLog changes(Organisation organisation) {
        return ChangeLog.of(AuditStream.SYSTEM, OrganisationAuditEvents.ACTIVITIES_SET)
                .about(organisation.id());
    }

    @Override
    public FormPrefill prefill(Organisation organisation) {
        OrganisationActivity stored = activities.of(organisation);
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("revision", stored.revision().name())
                .put("mainCode", stored.mainCode())
                .put("otherCodes", stored.otherCodes()));
    }

    @Override
    public OrganisationActivity execute(Organisation organisation, FormInput input) {
        SetActivityCodesForm form = input.validate(
                SetActivityCodesForm.class,
                answers -> Stream.of("mainCode", "otherCodes")
                        .flatMap(it -> error(answers, it))
                        .toList());
        OrganisationActivity set = new OrganisationActivity(
                organisation.id(),
                organisation.name(),
                form.revision(),
                normalised(form.mainCode()),
                normalised(form.otherCodes()));
        table.set(List.of(set));
        return set;
    }

    private static Stream<FieldError> error(Answers answers, String field) {
        boolean listed = answers.text("revision").orElse("").equals(CiiuRevision.FOURTH.name());
        return ActivityCodes.split(answers.text(field).orElse("")).stream()
                .filter(it -> listed ? ActivityClasses.of(it).isEmpty() : !it.matches("[0-9]{4}"))
                .limit(1)
                .map(it -> new FieldError(field, "option", Map.of("kind", "activity-code", "actual", it)));
    }

    private static String normalised(@Nullable String codes) {
        return codes == null ? "" : String.join(", ", ActivityCodes.split(codes));
    }
}
