package org.hito.organisation.contact;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.platform.DataController;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;

/**
 * A contact person of an organisation, with their consent.
 *
 * @param person null once the consent is withdrawn or the person erased
 * @param textVersion the version of the consent text, {@code actor.consent.<version>} in i18n
 * @param commitment the salted hash of the person's data in the audit log
 * @param account the person's account for the organisation, if any; it ends with the consent
 * @param controller the data controller that the consent text named at the time, or null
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
        @Nullable DataController controller) {

    /** The second version of the consent text names the controller, so it is used once the controller is set. */
    static int textVersion(@Nullable DataController controller) {
        return controller == null ? 1 : 2;
    }

    static MessageSourceResolvable text(int version, @Nullable DataController controller) {
        return new DefaultMessageSourceResolvable(
                new String[] {"actor.consent." + version}, controller == null ? new Object[0] : controller.arguments());
    }

    /** The text that the person agreed to. */
    public MessageSourceResolvable text() {
        return text(textVersion, controller);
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
