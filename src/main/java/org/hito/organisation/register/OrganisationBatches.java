package org.hito.organisation.register;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.organisation.OrganisationAuditEvents;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Looks up and registers many organisations at once, with one statement per operation. */
@Component
public class OrganisationBatches {

    /** Stricter than on an organisation's page, because a user reviews a whole file's matches. */
    private static final double SIMILAR = 0.65;

    private final OrganisationTable table;
    private final OrganisationBatchTable batch;
    private final Organisations organisations;
    private final ApplicationEventPublisher events;
    private final AuditLog auditLog;
    private final Clock clock;

    OrganisationBatches(
            OrganisationTable table,
            OrganisationBatchTable batch,
            Organisations organisations,
            ApplicationEventPublisher events,
            AuditLog auditLog,
            Clock clock) {
        this.table = table;
        this.batch = batch;
        this.organisations = organisations;
        this.events = events;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Blocks other registrations until the transaction ends, so that unused names and tax ids stay unused. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void lock() {
        table.lock();
    }

    /** The organisations' names by the digits of their tax ids. */
    public Map<String, String> byTaxIds(Collection<String> digits) {
        return batch.byTaxIds(digits);
    }

    /** The registered names by normalised name. */
    public Map<String, String> byNames(Collection<String> normalised) {
        return batch.byNames(normalised);
    }

    /** The organisations with these normalised names. */
    public List<Organisation> named(Collection<String> normalised) {
        return batch.named(normalised, false);
    }

    /** Like {@link #named}, with those that were merged into another. */
    public List<Organisation> namedIncludingMerged(Collection<String> normalised) {
        return batch.named(normalised, true);
    }

    /** The organisations by the digits of their tax ids. */
    public Map<String, Organisation> numbered(Collection<String> digits) {
        return batch.organisationsByTaxId(digits);
    }

    /** Those of them that were not merged into another, by id. */
    public Map<UUID, Organisation> standing(Collection<UUID> ids) {
        return batch.unmerged(ids).stream().collect(Collectors.toMap(Organisation::id, it -> it));
    }

    /** Stores completed or corrected data of an organisation, and publishes the correction. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void correct(Organisation before, Organisation after) {
        organisations.change(before, after);
        events.publishEvent(new OrganisationCorrected(after.id()));
    }

    /** Finds the registered name that is nearly the same as a normalised one. It holds all names, so reuse it. */
    public Function<String, Optional<String>> similarNames() {
        Map<String, String> names = batch.names();
        SimilarNameIndex registered = new SimilarNameIndex(names.keySet());
        return name -> registered.mostSimilar(name, SIMILAR).map(names::get);
    }

    /** The organisation that each normalised name means: the same spelling, or the only one apart from the legal form. */
    public Map<String, Organisation> matching(List<String> normalised) {
        return batch.matching(normalised);
    }

    /** The current organisation for each id. The id of a merged organisation resolves to its survivor. */
    public Map<UUID, Organisation> current(Collection<UUID> ids) {
        return batch.current(ids);
    }

    /** @param source the import that they come from, for the audit log */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(List<Organisation> organisations, UUID source) {
        batch.add(organisations, clock.instant());
        for (Organisation it : organisations) {
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.ORGANISATION_REGISTERED)
                    .with("organisation", it.id().toString())
                    .with("name", it.name())
                    .with("import", source.toString())
                    .with("facts", OrganisationTable.facts(it)));
        }
    }
}
