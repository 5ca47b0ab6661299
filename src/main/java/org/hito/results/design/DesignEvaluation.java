package org.hito.results.design;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Saves an initiative's evaluation design, in which its director or a professional defines what will be evaluated and
 * how. Each change is stored as a new version.
 */
@CommandRoute(
        name = "design-evaluation",
        summary = "Replace the evaluation design with a new version",
        page = "/initiatives/{id}/results/design/change",
        api = "PUT /api/initiatives/{id}/evaluation-design",
        operation = "design_change",
        notice = "results.design.saved",
        back = "/initiatives/{id}/results/design")
@CommandForm(title = "results.design.title", button = "results.design.do")
public class DesignEvaluation
        implements FormCommand<Initiative, EvaluationDesign>, Versioned<Initiative>, Edit<Initiative> {

    private final EvaluationDesigns designs;
    private final Indicators indicators;
    private final TeamAccess team;
    private final People people;
    private final AuditLog auditLog;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final JsonMapper json;
    private final Clock clock;

    DesignEvaluation(
            EvaluationDesigns designs,
            Indicators indicators,
            TeamAccess team,
            People people,
            AuditLog auditLog,
            Amounts amounts,
            DateFormatter dateFormatter,
            JsonMapper json,
            Clock clock) {
        this.designs = designs;
        this.indicators = indicators;
        this.team = team;
        this.people = people;
        this.auditLog = auditLog;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public @Nullable Object state(Initiative initiative) {
        return designs.last(initiative.id())
                .map(it -> List.of(it.initiative(), it.version()))
                .orElse(null);
    }

    @Override
    public ChangeLog changes(Initiative initiative) {
        return ChangeLog.ofInitiative(
                initiative.id(), ResultAuditEvents.EVALUATION_DESIGNED, ResultAuditEvents.EVALUATION_DESIGN_CHANGED);
    }

    @Override
    public boolean isStored(Initiative initiative) {
        return designs.last(initiative.id()).isPresent();
    }

    /** Starts with the last version. The first version starts with the baselines that are already frozen. */
    @Override
    public FormPrefill prefill(Initiative subject) {
        UUID initiative = subject.id();
        ObjectNode data = json.createObjectNode();
        designs.last(initiative)
                .ifPresentOrElse(
                        it -> {
                            put(data, "initiative", it.own());
                            put(data, "cluster", it.cluster());
                        },
                        () -> {
                            List<Indicator> known = indicators.of(initiative);
                            frozen(known, IndicatorSubject.INITIATIVE)
                                    .ifPresent(it -> data.put("initiativeBaseline", it));
                            frozen(known, IndicatorSubject.CLUSTER).ifPresent(it -> data.put("clusterBaseline", it));
                        });
        return FormPrefill.of(data);
    }

    private static void put(ObjectNode data, String about, EvaluationDesignPart part) {
        data.put(about + "What", part.what())
                .put(about + "Criteria", part.criteria())
                .put(about + "Baseline", part.baseline())
                .put(about + "Level", part.level().name());
        if (part.unintended() != null) {
            data.put(about + "Unintended", part.unintended());
        }
    }

    private Optional<String> frozen(List<Indicator> known, IndicatorSubject subject) {
        return known.stream()
                .filter(it -> it.subject() == subject && it.baseline() != null)
                .map(it -> {
                    Baseline baseline = Objects.requireNonNull(it.baseline());
                    return "%s: %s %s (%s)"
                            .formatted(
                                    it.name(),
                                    amounts.of(baseline.value()),
                                    it.unit(),
                                    dateFormatter.day(baseline.on()));
                })
                .reduce((one, other) -> one + "\n" + other);
    }

    @Override
    public EvaluationDesign execute(Initiative subject, FormInput input) {
        UUID initiative = subject.id();
        DesignEvaluationForm form = input.validate(DesignEvaluationForm.class);
        int before = designs.last(initiative).map(EvaluationDesign::version).orElse(0);
        EvaluationDesign now = new EvaluationDesign(
                initiative,
                before + 1,
                form.initiative(),
                form.cluster(),
                people.current().id(),
                clock.instant());
        designs.add(now);
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(initiative),
                        before == 0
                                ? ResultAuditEvents.EVALUATION_DESIGNED
                                : ResultAuditEvents.EVALUATION_DESIGN_CHANGED)
                .with("data", input.data())
                .reference(input.form().reference())
                .evidence(input.evidence()));
        return now;
    }
}
