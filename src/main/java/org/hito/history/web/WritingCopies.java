package org.hito.history.web;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.hito.audit.Checkpoints;
import org.hito.audit.Checkpoints.Signer;
import org.hito.history.TrailNames;
import org.hito.platform.Sha256;
import org.springframework.stereotype.Component;

/**
 * Lists the Hito instances that have written to the audit log. Anyone with database access could add one with its own key,
 * so only the operators can confirm which are genuine.
 */
@Component("writingCopies")
public class WritingCopies {

    private static final Duration NEWS = Duration.ofDays(30);

    /** Enough digits to distinguish the keys. A proof prints all digits. */
    private static final int DIGITS = 12;

    private final Checkpoints checkpoints;
    private final TrailNames names;
    private final Clock clock;

    WritingCopies(Checkpoints checkpoints, TrailNames names, Clock clock) {
        this.checkpoints = checkpoints;
        this.names = names;
        this.clock = clock;
    }

    /**
     * @param own whether it is this instance
     * @param key the start of the SHA-256 of its public key
     * @param since when it was first seen
     * @param seq the entry in which it was first seen
     * @param path the page of that entry
     */
    public record Copy(boolean own, String key, Instant since, String history, long seq, String path) {}

    public List<Copy> all() {
        return told(checkpoints.signers());
    }

    /** Returns the other instances that were first seen recently and may not have been checked yet. */
    public List<Copy> met() {
        Instant since = clock.instant().minus(NEWS);
        return told(checkpoints.signers().stream()
                .filter(it -> it.since().isAfter(since) && !own(it))
                .toList());
    }

    private boolean own(Signer met) {
        return met.publicKey().equals(checkpoints.publicKey());
    }

    private List<Copy> told(List<Signer> met) {
        return met.stream().map(this::copy).toList();
    }

    private Copy copy(Signer met) {
        return new Copy(
                own(met),
                Sha256.hex(Base64.getDecoder().decode(met.publicKey())).substring(0, DIGITS),
                met.since(),
                names.ofStream(met.stream()),
                met.seq(),
                AuditPages.path(met.stream(), met.seq()));
    }
}
