package org.hito.results.design;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.People;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional say what is evaluated, and say it anew as the initiative goes on. */
@Component
public class DesignEvaluation extends StartForms.About<EvaluationDesign> {

    private static final String FORM = "design-evaluation";

    private final EvaluationDesigns designs;
    private final Indicators indicators;
    private final TeamAccess team;
    private final People people;
    private final Trail trail;
    private final Amounts amounts;
    private final Moments moments;
    private final JsonMapper json;
    private final Clock clock;

    DesignEvaluation(
            StartForms forms,
            EvaluationDesigns designs,
            Indicators indicators,
            TeamAccess team,
            People people,
            Trail trail,
            Amounts amounts,
            Moments moments,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.designs = designs;
        this.indicators = indicators;
        this.team = team;
        this.people = people;
        this.trail = trail;
        this.amounts = amounts;
        this.moments = moments;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** It begins as it stands; the first one with the baselines that are frozen already. */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        team.mustRecord(initiative);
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

    private static void put(ObjectNode data, String about, DesignedPart part) {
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
                            .formatted(it.name(), amounts.of(baseline.value()), it.unit(), moments.day(baseline.on()));
                })
                .reduce((one, other) -> one + "\n" + other);
    }

    @Override
    @Transactional
    public EvaluationDesign submitted(UUID initiative, ObjectNode sent) {
        StartForms.Filled<DesignEvaluationForm> filled =
                forms.accept(handed(initiative), sent, initiative, DesignEvaluationForm.class);
        int before = designs.last(initiative).map(EvaluationDesign::version).orElse(0);
        EvaluationDesign now = new EvaluationDesign(
                initiative,
                before + 1,
                filled.form().initiative(),
                filled.form().cluster(),
                people.current().id(),
                clock.instant());
        designs.add(now);
        trail.record(TrailEntry.of(
                        AuditStream.initiative(initiative),
                        before == 0 ? "results.evaluation-designed" : "results.evaluation-design-changed")
                .with("data", filled.data())
                .reference(filled.handed().form().reference())
                .evidence(filled.evidence()));
        return now;
    }
}
