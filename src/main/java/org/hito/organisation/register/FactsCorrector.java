package org.hito.organisation.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Replaces the data that an initiative's earlier answers gave its participants and the directory. What the directory knows
 * from elsewhere stays.
 */
@Component
public class FactsCorrector {

    private final Organisations organisations;
    private final ParticipantRegister register;
    private final ApplicationEventPublisher events;
    private final JdbcClient jdbc;

    FactsCorrector(
            Organisations organisations,
            ParticipantRegister register,
            ApplicationEventPublisher events,
            JdbcClient jdbc) {
        this.organisations = organisations;
        this.register = register;
        this.events = events;
        this.jdbc = jdbc;
    }

    /** @param registerRows runs once the directory is right, so that no firm is admitted with outdated data */
    @Transactional(propagation = Propagation.MANDATORY)
    public void correct(UUID initiative, List<FactsChange> changes, Runnable registerRows) {
        if (changes.isEmpty()) {
            registerRows.run();
            return;
        }
        organisations.lock();
        List<Organisation> corrected = preview(initiative, changes);
        corrected.forEach(it -> organisations.change(organisations.known(it.id()), it));
        registerRows.run();
        register.correct(initiative, changes);
        Set<UUID> ids = corrected.stream().map(Organisation::id).collect(Collectors.toSet());
        events.publishEvent(new ParticipantsCorrected(
                initiative,
                changes.stream()
                        .filter(it -> ids.contains(it.organisation()) || it.changesLink())
                        .map(it -> new ParticipantsNamed.Named(it.organisation(), it.link()))
                        .distinct()
                        .toList()));
        corrected.forEach(it -> events.publishEvent(new OrganisationCorrected(it.id())));
    }

    /** The organisations whose directory data would change, with their new data. */
    public List<Organisation> preview(UUID initiative, List<FactsChange> changes) {
        if (changes.isEmpty()) {
            return List.of();
        }
        List<UUID> ids = changes.stream().map(FactsChange::organisation).toList();
        Map<UUID, Origin> origins = origins(initiative, ids);
        List<Organisation> stored = organisations.known(ids);
        Map<UUID, Organisation> after = new HashMap<>();
        stored.forEach(it -> after.put(it.id(), it));
        for (FactsChange change : changes) {
            Origin origin = origins.get(change.organisation());
            if (origin != null) {
                after.computeIfPresent(
                        origin.id,
                        (id, it) -> change.applyTo(
                                it,
                                key -> origin.own || origin.supplied.contains(initiative + " " + key),
                                origin.shared));
            }
        }
        return after.values().stream().filter(it -> !stored.contains(it)).toList();
    }

    /** @param own whether a form of the initiative registered it */
    record Origin(UUID id, boolean own, List<String> supplied, boolean shared) {}

    private Map<UUID, Origin> origins(UUID initiative, List<UUID> ids) {
        return jdbc
                .sql("""
                        SELECT id, named_by IS NOT DISTINCT FROM :initiative AS own, supplied,
                          EXISTS (SELECT 1 FROM actor a WHERE a.organisation = o.id AND a.initiative <> :initiative) AS shared
                        FROM organisation o WHERE id = ANY (:ids)
                        """)
                .param("initiative", initiative)
                .param("ids", ids.toArray(UUID[]::new))
                .query(Rows.of(Origin.class))
                .list()
                .stream()
                .collect(Collectors.toMap(Origin::id, it -> it));
    }
}
