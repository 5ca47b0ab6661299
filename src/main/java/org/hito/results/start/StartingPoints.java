package org.hito.results.start;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.util.UriUtils;

/**
 * Finds and freezes the indicator baselines (starting values) that a project or an action of an annual plan needs
 * before it starts. It uses the baseline of the initiative's indicator with the same name, or else the value stated in
 * the project or plan.
 */
@Component
public class StartingPoints {

    private static final Rows<StartingPoint> ROW = Rows.of(StartingPoint.class);

    private final Indicators indicators;
    private final JdbcClient jdbc;
    private final AuditLog auditLog;

    StartingPoints(Indicators indicators, JdbcClient jdbc, AuditLog auditLog) {
        this.indicators = indicators;
        this.jdbc = jdbc;
        this.auditLog = auditLog;
    }

    /** Returns empty if no value is known. */
    public Optional<StartingPoint> of(UUID initiative, NamedIndicator named) {
        return withSameName(initiative, named)
                .flatMap(it -> Optional.ofNullable(it.baseline()).stream())
                .findFirst()
                .map(it -> new StartingPoint(named.name(), it.value(), it.on(), it.source()))
                .or(() -> Optional.ofNullable(named.value())
                        .map(it -> new StartingPoint(named.name(), it, named.on(), named.source())));
    }

    /** Returns the URL of the page on which the missing baseline can be entered. */
    public String baselinePage(UUID initiative, NamedIndicator named) {
        return withSameName(initiative, named)
                .findFirst()
                .map(it -> "/indicators/" + it.id() + "/baseline")
                .orElseGet(() -> "/initiatives/" + initiative + "/results/new?name="
                        + UriUtils.encode(named.name(), StandardCharsets.UTF_8));
    }

    /**
     * Freezes the baselines of a project or action, unless they are already frozen.
     *
     * @param work the id of the project or action
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void freeze(UUID initiative, UUID work, List<NamedIndicator> named) {
        if (!of(work).isEmpty()) {
            return;
        }
        List<StartingPoint> found =
                named.stream().flatMap(it -> of(initiative, it).stream()).toList();
        for (int position = 0; position < found.size(); position++) {
            StartingPoint it = found.get(position);
            jdbc.sql("INSERT INTO results_starting_point (work, position, indicator, value, on_day, source)"
                            + " VALUES (?, ?, ?, ?, ?, ?)")
                    .params(work, position, it.indicator(), it.value(), it.on(), it.source())
                    .update();
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.STARTING_POINT_FROZEN)
                    .with("work", work.toString())
                    .with("indicator", it.indicator())
                    .with("baseline", it.value())
                    .with("day", it.on().toString())
                    .with("source", it.source()));
        }
    }

    /** Returns the frozen baselines of a project or action that has started. */
    public List<StartingPoint> of(UUID work) {
        return jdbc.sql("SELECT *, on_day AS on FROM results_starting_point WHERE work = ? ORDER BY position")
                .param(work)
                .query(ROW)
                .list();
    }

    private Stream<Indicator> withSameName(UUID initiative, NamedIndicator named) {
        return indicators.all(initiative).stream()
                .filter(it -> NameNormaliser.of(it.name()).equals(NameNormaliser.of(named.name())));
    }
}
