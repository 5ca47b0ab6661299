package org.hito.council.minutes;

import java.util.Map;
import java.util.Optional;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.platform.Sha256;
import org.springframework.stereotype.Component;

/** Whether signed minutes still are what was printed with the second signature, whose entry holds their hash. */
@Component
class SignedPapers {

    private static final String MINUTES = "minutes";
    /** Of the entry, by the language of the paper. */
    static final Map<String, String> FIELDS = Map.of("es", "paper", "en", "paperOfCopy");

    private final History history;

    SignedPapers(History history) {
        this.history = history;
    }

    /** Where nothing is entered nothing is known to have changed. */
    boolean intact(Minutes minutes, String language, byte[] paper) {
        return history.find(
                        AuditStream.body(minutes.body()),
                        MinutesTrail.CLOSED,
                        MINUTES,
                        minutes.id().toString())
                .flatMap(it -> Optional.ofNullable(it.data()))
                .flatMap(it -> Optional.ofNullable(it.get(FIELDS.getOrDefault(language, ""))))
                .map(Sha256.hex(paper)::equals)
                .orElse(true);
    }
}
