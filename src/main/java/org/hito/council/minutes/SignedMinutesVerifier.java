package org.hito.council.minutes;

import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.council.CouncilAuditEvents;
import org.springframework.stereotype.Component;

/** Checks the stored PDF of signed minutes against the hash that was logged at the second signature. */
@Component
public class SignedMinutesVerifier {

    private static final String MINUTES = "minutes";
    /** The audit entry's field with the hash, by the language of the PDF. */
    static final Map<String, String> FIELDS = Map.of("es", "paper", "en", "paperOfCopy");

    private final History history;

    SignedMinutesVerifier(History history) {
        this.history = history;
    }

    /** Returns true if the hash matches, or if no hash was logged. */
    public boolean intact(Minutes minutes, String language, byte[] pdfBytes) {
        return history.find(
                        AuditStream.body(minutes.body()),
                        CouncilAuditEvents.MINUTES_CLOSED,
                        MINUTES,
                        minutes.id().toString())
                .flatMap(it -> Optional.ofNullable(it.data()))
                .flatMap(it -> Optional.ofNullable(it.get(FIELDS.getOrDefault(language, ""))))
                .map(DigestUtils.sha256Hex(pdfBytes)::equals)
                .orElse(true);
    }
}
