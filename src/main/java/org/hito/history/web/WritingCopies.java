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
 * Copies of Hito that write the histories. Whoever has the database can make one up, with a key of its own; only people know
 * which ones they run.
 */
@Component("writingCopies")
public class WritingCopies {

    private static final Duration NEWS = Duration.ofDays(30);

    /** As many digits as tell it from others; a proof prints all of them. */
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
     * @param own whether it is the one that tells this
     * @param key beginning of the SHA-256 of its public key
     * @param since when it was first met
     * @param seq the entry by which it was met
     * @param path page of that entry
     */
    public record Copy(boolean own, String key, Instant since, String history, long seq, String path) {}

    public List<Copy> all() {
        return told(checkpoints.signers());
    }

    /** Others that nobody may have asked about yet. */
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
