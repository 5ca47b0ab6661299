package org.hito.organisation.contact;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.platform.community.DataController;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;

/**
 * A contact person of an organisation, with their consent.
 *
 * @param person null once the consent is withdrawn or the person erased
 * @param textVersion the version of the consent text, {@code actor.consent.<version>} in i18n
 * @param commitment the salted hash of the person's data in the audit log
 * @param account the person's account for the organisation, if any; it ends with the consent
 * @param controller the data controller that the consent text named at the time, or null
 * @param recordedFor the initiative that recorded it while the organisation was outside, or null
 * @param teamName the name of that initiative in the consent text
 * @param restrictedTo the same initiative until the organisation joins it; only its team reads the contact
 * @param personKey equal for the contacts of one person, who has one for each purpose
 */
public record Contact(
        UUID id,
        UUID organisation,
        @Nullable ContactPerson person,
        ContactPurpose purpose,
        int textVersion,
        ConsentWay obtained,
        LocalDate consentedOn,
        UUID recordedBy,
        Instant recordedAt,
        String commitment,
        @Nullable Instant withdrawnAt,
        @Nullable Instant erasedAt,
        @Nullable UUID account,
        @Nullable DataController controller,
        @Nullable UUID recordedFor,
        @Nullable String teamName,
        @Nullable UUID restrictedTo,
        String personKey) {

    ConsentTerms terms() {
        return new ConsentTerms(textVersion, controller, recordedFor, teamName);
    }

    public boolean isActive() {
        return status() == Status.ACTIVE;
    }

    /** Whether Hito may write to the person for this purpose. */
    public boolean acceptsMail() {
        return person != null && !person.mail().isEmpty() && restrictedTo == null;
    }

    /** The text that the person agreed to. */
    public MessageSourceResolvable text() {
        return terms().text();
    }

    public enum Status {
        ACTIVE,
        WITHDRAWN,
        ERASED
    }

    public Status status() {
        return erasedAt != null ? Status.ERASED : withdrawnAt != null ? Status.WITHDRAWN : Status.ACTIVE;
    }
}
