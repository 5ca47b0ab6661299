package org.hito.history.web;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.Checkpoints;
import org.hito.audit.Checkpoints.Signer;
import org.hito.history.AuditNames;
import org.springframework.stereotype.Component;

/**
 * Lists the Hito servers that have signed the audit log, with their keys. Anyone with database access could add a server
 * with its own key, so only the operators can confirm which are genuine.
 */
@Component("signingInstances")
public class SigningInstances {

    private static final Duration NEWS = Duration.ofDays(30);

    /** Enough digits to distinguish the keys. A proof prints all digits. */
    private static final int DIGITS = 12;

    private final Checkpoints checkpoints;
    private final AuditNames names;
    private final Clock clock;

    SigningInstances(Checkpoints checkpoints, AuditNames names, Clock clock) {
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
    public record Instance(boolean own, String key, Instant since, String history, long seq, String path) {}

    public List<Instance> all() {
        return toInstances(checkpoints.signers());
    }

    /** Returns the other instances that were first seen recently and may not have been checked yet. */
    public List<Instance> met() {
        Instant since = clock.instant().minus(NEWS);
        return toInstances(checkpoints.signers().stream()
                .filter(it -> it.since().isAfter(since) && !own(it))
                .toList());
    }

    private boolean own(Signer met) {
        return met.publicKey().equals(checkpoints.publicKey());
    }

    private List<Instance> toInstances(List<Signer> met) {
        return met.stream().map(this::toInstance).toList();
    }

    private Instance toInstance(Signer met) {
        return new Instance(
                own(met),
                DigestUtils.sha256Hex(Base64.getDecoder().decode(met.publicKey()))
                        .substring(0, DIGITS),
                met.since(),
                names.ofStream(met.stream()),
                met.seq(),
                AuditPages.path(met.stream(), met.seq()));
    }
}
