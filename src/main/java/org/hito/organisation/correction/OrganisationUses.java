package org.hito.organisation.correction;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords.Dependent;

/**
 * Lets another module report records that refer to an organisation without a foreign key, such as documents submitted
 * to a council. Such records prevent the organisation's annulment.
 */
public interface OrganisationUses {

    /** An SQL condition that the JSON text in the column {@code content} has one of the {@code :terms} as a value. */
    String IN_CONTENT = """
            EXISTS (SELECT 1 FROM unnest(CAST(:terms AS text[])) term
              WHERE strpos(lower(content), lower(to_json(term)::text)) > 0)
            """;

    /**
     * @param terms the ids and all names of the organisation
     * @param initiatives those in which it is a participant. The current user is in their teams
     */
    List<Dependent> of(UUID organisation, String[] terms, UUID[] initiatives);
}
