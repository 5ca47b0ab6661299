package org.hito.assurance.proof;

import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.identity.erasure.DataErased;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.platform.lock.WaitLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Prepares and stores proofs (ZIP files that auditors verify offline), so that a page can show their hash before the
 * download. They are written one at a time, and each is available to its requester for an hour.
 */
@Component
public class PreparedProofs {

    private static final Logger LOG = LoggerFactory.getLogger(PreparedProofs.class);
    private static final Duration KEPT = Duration.ofHours(1);

    public enum State {
        MAKING,
        MADE,
        FAILED,
        /** A person's data were erased after the proof was started. */
        OUTDATED
    }

    /**
     * @param name the name of the proof's subject
     * @param since when it was started
     * @param percent the progress
     * @param size in bytes; like the hash (hex), set once the proof is complete
     * @param erased the number of the last erasure that it reflects
     */
    public record PreparedProof(
            String name,
            Instant since,
            State state,
            int percent,
            long size,
            @Nullable String sha256,
            @Nullable Path file,
            long erased) {

        static PreparedProof making(String name, Instant since, int percent) {
            return new PreparedProof(name, since, State.MAKING, percent, 0, null, null, 0);
        }

        private PreparedProof without(State reason) {
            return new PreparedProof(name, since, reason, 0, 0, null, null, 0);
        }
    }

    /** @param about the path of the subject's page */
    private record Key(UUID person, String about) {}

    private final Map<Key, PreparedProof> shelf = new ConcurrentHashMap<>();
    private final ErasureHistory erasures;
    private final Clock clock;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(work -> {
        Thread thread = new Thread(work, "proofs");
        thread.setDaemon(true);
        return thread;
    });

    PreparedProofs(ErasureHistory erasures, Clock clock) {
        this.erasures = erasures;
        this.clock = clock;
    }

    public Optional<PreparedProof> find(UUID person, String about) {
        Key key = new Key(person, about);
        PreparedProof preparedProof = shelf.get(key);
        if (preparedProof != null && preparedProof.state == State.MADE) {
            outdateIfErased(key, preparedProof);
        }
        return Optional.ofNullable(shelf.get(key));
    }

    /** Starts preparing a proof, unless the same one is in progress. */
    public void make(UUID person, String about, Proofs.Proof proof) {
        clear(clock.instant().minus(KEPT));
        Key key = new Key(person, about);
        PreparedProof before = shelf.get(key);
        if (before == null || before.state != State.MAKING) {
            drop(key);
            shelf.put(key, PreparedProof.making(proof.name(), clock.instant(), 0));
            writer.execute(() -> WaitLimit.during(KEPT, () -> write(key, proof)));
        }
    }

    /** An erasure invalidates all prepared proofs, without checking whether they mention the person. */
    @TransactionalEventListener
    void outdate(DataErased erased) {
        shelf.forEach((key, preparedProof) -> {
            if (preparedProof.state == State.MADE) {
                outdate(key, preparedProof);
            }
        });
    }

    /** Another instance may have erased data. */
    private void outdateIfErased(Key key, PreparedProof preparedProof) {
        if (erasures.last() != preparedProof.erased) {
            outdate(key, preparedProof);
        }
    }

    private void outdate(Key key, PreparedProof preparedProof) {
        if (shelf.replace(key, preparedProof, preparedProof.without(State.OUTDATED))) {
            delete(preparedProof);
        }
    }

    private void write(Key key, Proofs.Proof proof) {
        Instant since = clock.instant();
        try {
            long erased = erasures.last();
            Path file = Files.createTempFile("hito-proof", ".zip");
            file.toFile().deleteOnExit();
            try (OutputStream out = Files.newOutputStream(file);
                    DigestOutputStream hashed = new DigestOutputStream(out, DigestUtils.getSha256Digest())) {
                proof.writeTo(hashed, percent -> shelf.put(key, PreparedProof.making(proof.name(), since, percent)));
                String sha256 =
                        HexFormat.of().formatHex(hashed.getMessageDigest().digest());
                PreparedProof made =
                        new PreparedProof(proof.name(), since, State.MADE, 100, Files.size(file), sha256, file, erased);
                shelf.put(key, made);
                outdateIfErased(key, made);
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("Writing the proof archive for {} failed", key.about, e);
            shelf.put(key, PreparedProof.making(proof.name(), since, 0).without(State.FAILED));
        }
    }

    private void clear(Instant before) {
        List.copyOf(shelf.entrySet()).stream()
                .filter(it -> it.getValue().state != State.MAKING
                        && it.getValue().since.isBefore(before))
                .forEach(it -> drop(it.getKey()));
    }

    private void drop(Key key) {
        PreparedProof preparedProof = shelf.remove(key);
        if (preparedProof != null) {
            delete(preparedProof);
        }
    }

    private static void delete(PreparedProof preparedProof) {
        if (preparedProof.file != null) {
            try {
                Files.deleteIfExists(preparedProof.file);
            } catch (IOException stays) {
                LOG.error("The proof archive {} could not be deleted. Delete it manually", preparedProof.file, stays);
            }
        }
    }

    @PreDestroy
    void stop() {
        writer.shutdownNow();
        List.copyOf(shelf.keySet()).forEach(this::drop);
    }
}
