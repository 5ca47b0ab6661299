package org.hito.results.base;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.results.ResultAuditEvents;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Sets the industry codes and chambers of commerce that define which firms belong to an initiative's cluster. They
 * apply to the mercantile register extracts that are uploaded afterwards.
 */
@CommandRoute(
        name = "define-cluster-codes",
        summary = "Name the CIIU codes and the chambers of a cluster",
        page = "/initiatives/{id}/business-base/codes",
        back = BusinessBases.PAGE,
        notice = "base.codes.saved")
@CommandForm(title = "base.codes")
public class DefineClusterCodes implements FormCommand<Initiative, ClusterScope>, Edit<Initiative> {

    record DefineClusterCodesForm(String codes, @Nullable String chambers) {}

    private final BusinessBases bases;
    private final JdbcClient jdbc;
    private final TeamAccess team;
    private final AuditLog auditLog;

    DefineClusterCodes(BusinessBases bases, JdbcClient jdbc, TeamAccess team, AuditLog auditLog) {
        this.bases = bases;
        this.jdbc = jdbc;
        this.team = team;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public ChangeLog changes(Initiative initiative) {
        return ChangeLog.ofInitiative(initiative.id(), ResultAuditEvents.CLUSTER_CODES_DEFINED);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        ClusterScope scope = bases.scope(initiative);
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("codes", scope.codes())
                .put("chambers", scope.chambers()));
    }

    @Override
    public ClusterScope execute(Initiative initiative, FormInput input) {
        DefineClusterCodesForm form = input.validate(
                DefineClusterCodesForm.class,
                answers ->
                        answers.text("codes").map(it -> errors(it, initiative)).orElse(List.of()));
        ClusterScope scope = new ClusterScope(
                initiative.id(),
                String.join(", ", new TreeSet<>(ActivityCodes.split(form.codes()))),
                Objects.requireNonNullElse(form.chambers(), "").strip());
        jdbc.sql("""
                        INSERT INTO results_cluster_scope (id, initiative, codes, chambers) VALUES (:initiative, :initiative, :codes, :chambers)
                        ON CONFLICT (initiative) DO UPDATE SET codes = excluded.codes, chambers = excluded.chambers
                        """).paramSource(scope).update();
        auditLog.record(BusinessBaseRecords.SCOPE.entry(ResultAuditEvents.CLUSTER_CODES_DEFINED, scope));
        return scope;
    }

    /** The registered activity is always accepted, because earlier releases stored any four digits. */
    private static List<FieldError> errors(String typed, Initiative initiative) {
        List<String> codes = ActivityCodes.split(typed);
        String unknown = codes.stream()
                .filter(it -> !it.equals(initiative.economicActivity())
                        && (it.length() < 2 || ActivityClasses.below(it).isEmpty()))
                .collect(Collectors.joining(", "));
        if (codes.isEmpty()) {
            return List.of(FieldError.of("codes", "required"));
        }
        return unknown.isEmpty()
                ? List.of()
                : List.of(new FieldError("codes", "option", Map.of("kind", "cluster-codes", "actual", unknown)));
    }
}
