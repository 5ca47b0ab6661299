package org.hito.organisation.enrolment;

import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Finds the imported participants that must stay when their import is undone, because other records of their initiative
 * depend on them.
 */
public interface ParticipantUses {

    /**
     * @param removed those that would leave their initiative; the others would only lose their enrolment
     * @return the ids of the participants that must stay
     */
    Set<UUID> used(List<ImportedParticipant> participants, Set<UUID> removed);
}
