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
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.text.NameNormaliser;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Loads and changes indicators. Unless a method says otherwise, the current user must be able to see the initiative. */
@Component
public class Indicators {

    public static final String NOT_FOUND = "problem.indicator-not-found";

    private final IndicatorTable table;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Clock clock;
    private final AsOfReader asOfReader;

    Indicators(IndicatorTable table, InitiativeAccess access, TeamAccess team, Clock clock, AsOfReader asOfReader) {
        this.table = table;
        this.access = access;
        this.team = team;
        this.clock = clock;
        this.asOfReader = asOfReader;
    }

    /** Returns the initiative indicators before the cluster indicators, each ordered by name. */
    public List<Indicator> of(UUID initiative) {
        return table.of(List.of(access.visible(initiative).id()));
    }

    /** Returns the indicators without a baseline, by initiative. The caller checks who may read them. */
    public Map<UUID, List<Indicator>> withoutBaseline(Collection<UUID> initiatives) {
        return table.of(initiatives).stream()
                .filter(it -> it.baseline() == null)
                .collect(Collectors.groupingBy(Indicator::initiative));
    }

    /** Returns an initiative's indicators without an access check, for automatic processing. */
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

    /** Returns the indicators of all operating initiatives without an access check, for automatic processing. */
    public List<Indicator> operating() {
        return table.operating();
    }

    /** Loads the indicator for a user who has a task about it, without an access check. */
    public Indicator ofTask(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    public Indicator visible(UUID id) {
        return asOfReader.readExisting("results_indicator", id, () -> known(id));
    }

    private Indicator known(UUID id) {
        Indicator indicator = table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
        team.requireVisible(indicator.initiative(), NOT_FOUND);
        return indicator;
    }

    /** Locks and loads the indicator without an access check. This blocks concurrent changes and measurements. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Indicator locked(UUID id) {
        return table.locked(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Starts a new series with another baseline. The caller holds the lock. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void startSeries(Indicator it, Baseline baseline, List<Target> targets) {
        table.begin(it.id(), new Series(it.running().number() + 1, baseline, targets, clock.instant()));
    }

    /** Corrects the targets of the running series. The caller holds the lock and writes the audit entry. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void replaceTargets(Indicator it, List<Target> targets) {
        table.replaceTargets(it.id(), it.running().number(), targets);
    }

    /**
     * Returns an error for the field {@code name} if another indicator has that name. Plans, projects and spreadsheets
     * identify indicators by name alone.
     */
    public List<FieldError> nameTaken(UUID initiative, String name) {
        return all(initiative).stream()
                .filter(it -> NameNormaliser.of(it.name()).equals(NameNormaliser.of(name)))
                .findFirst()
                .map(it -> new FieldError("name", "option", Map.of("kind", "indicator-named", "limit", it.name())))
                .stream()
                .toList();
    }
}
