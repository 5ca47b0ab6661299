package org.hito.results.indicator;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FieldError;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.NotFound;
import org.hito.platform.PlainName;
import org.hito.platform.past.Past;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The indicators of the initiatives that the acting person sees. */
@Component
public class Indicators {

    public static final String NOT_FOUND = "problem.indicator-not-found";

    private final IndicatorTable table;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Clock clock;
    private final Past past;

    Indicators(IndicatorTable table, InitiativeAccess access, TeamAccess team, Clock clock, Past past) {
        this.table = table;
        this.access = access;
        this.team = team;
        this.clock = clock;
        this.past = past;
    }

    /** Those of the initiative itself first, each by name. */
    public List<Indicator> of(UUID initiative) {
        return table.of(List.of(access.visible(initiative).id()));
    }

    /** Those that nothing is judged from yet, by initiative, for whoever sees these initiatives. */
    public Map<UUID, List<Indicator>> withoutBaseline(Collection<UUID> initiatives) {
        return table.of(initiatives).stream()
                .filter(it -> it.baseline() == null)
                .collect(Collectors.groupingBy(Indicator::initiative));
    }

    /** Those of an initiative, for what happens by itself. */
    public List<Indicator> all(UUID initiative) {
        return table.of(List.of(initiative));
    }

    /** The indicators of several initiatives. The caller checks who may read them. */
    public List<Indicator> ofAll(Collection<UUID> initiatives) {
        return table.of(initiatives);
    }

    /** The caller checks who may read them. */
    public List<Indicator> withIds(Collection<UUID> ids) {
        return table.withIds(ids);
    }

    /** All that are to be measured now, for what happens by itself. */
    public List<Indicator> operating() {
        return table.operating();
    }

    /** The same indicator for whoever got a task about it. */
    public Indicator ofTask(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    public Indicator seen(UUID id) {
        return past.there("results_indicator", id, () -> known(id));
    }

    private Indicator known(UUID id) {
        Indicator indicator = table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
        team.mustSee(indicator.initiative(), NOT_FOUND);
        return indicator;
    }

    /** The same, while nobody else changes it or measures. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Indicator locked(UUID id) {
        return table.locked(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Goes on from another baseline; the caller holds the lock. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void begin(Indicator it, Baseline baseline, List<Target> targets) {
        table.begin(it.id(), new Series(it.running().number() + 1, baseline, targets, clock.instant()));
    }

    /** Corrects the targets of the running series. The caller holds the lock and writes the audit entry. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void replaceTargets(Indicator it, List<Target> targets) {
        table.replaceTargets(it.id(), it.running().number(), targets);
    }

    /** The error of the field {@code name} if an indicator has it already. Plans, projects and spreadsheets use the name alone. */
    public List<FieldError> nameTaken(UUID initiative, String name) {
        return all(initiative).stream()
                .filter(it -> PlainName.of(it.name()).equals(PlainName.of(name)))
                .findFirst()
                .map(it -> new FieldError("name", "option", Map.of("kind", "indicator-named", "limit", it.name())))
                .stream()
                .toList();
    }
}
