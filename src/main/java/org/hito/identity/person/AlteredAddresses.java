package org.hito.identity.person;

import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Finds mail addresses that were changed in the database. No mail may go to one. */
@Component
public class AlteredAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(AlteredAddresses.class);

    private final RecordCheck records;

    AlteredAddresses(RecordCheck records) {
        this.records = records;
    }

    /** Whether the last comparison found a difference. Unlike {@link #isAltered}, this reads nothing. */
    public boolean isKnownAsAltered(UUID person) {
        return records.last().stream()
                .anyMatch(it -> it.kind().equals(PersonRecords.ACCOUNT)
                        && it.field().equals(PersonRecords.EMAIL)
                        && it.ids().containsValue(person.toString()));
    }

    /** Compares the address with the audit log now, because the last full comparison may be older than the change. */
    public boolean isAltered(UUID person) {
        boolean altered = records
                .differences(it ->
                        it.name().equals(PersonRecords.ACCOUNT) && it.fields().contains(PersonRecords.EMAIL))
                .stream()
                .anyMatch(it -> it.ids().containsValue(person.toString()));
        if (altered) {
            LOG.warn(
                    "No link is mailed to the address that differs from the audit log. Correct it at /people/{}",
                    person);
        }
        return altered;
    }
}
