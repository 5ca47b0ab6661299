package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reads and erases the contact persons entered in an initiative's forms before Hito recorded data protection consent
 * (Ley 1581/2012). They stay readable until they are erased. The contact package checks who may read or erase them.
 */
@Component
public class LegacyContacts {

    private final ParticipantTable participantTable;

    LegacyContacts(ParticipantTable participantTable) {
        this.participantTable = participantTable;
    }

    public List<String> of(UUID organisation) {
        return participantTable.earlierContacts(organisation);
    }

    /** Erases them and returns the number of initiatives in which one was named. */
    @Transactional(propagation = Propagation.MANDATORY)
    public int erase(UUID organisation) {
        return participantTable.eraseEarlierContacts(organisation);
    }
}
