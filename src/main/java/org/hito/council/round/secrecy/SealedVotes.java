package org.hito.council.round.secrecy;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.problem.StateConflict;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Stores the encrypted ballots of secret votes that are still open. The caller has locked the round. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class SealedVotes {

    private record Row(String handle, byte[] content) {}

    private final JdbcClient jdbc;
    private final BallotKeyStore keys;

    SealedVotes(JdbcClient jdbc, BallotKeyStore keys) {
        this.jdbc = jdbc;
        this.keys = keys;
    }

    /** Replaces the seat's previous ballot without leaving a trace. */
    public void put(UUID round, UUID seat, String plaintext) {
        Idempotency.inputIsSecret();
        BallotCipher ballotCipher = keys.of(round).orElseGet(() -> begin(round));
        String handle = ballotCipher.handle(seat);
        jdbc.sql("""
                        INSERT INTO council_sealed_vote (handle, round, content) VALUES (?, ?, ?)
                        ON CONFLICT (handle) DO UPDATE SET content = EXCLUDED.content
                        """)
                .params(handle, round, ballotCipher.encrypt(handle, plaintext))
                .update();
    }

    /**
     * Creates the vote's key. Fails if ballots exist already: their key is stored elsewhere, and with two keys nobody could
     * decrypt them all.
     */
    private BallotCipher begin(UUID round) {
        boolean begun = jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_sealed_vote WHERE round = ?)")
                .param(round)
                .query(Boolean.class)
                .single();
        if (begun) {
            throw new StateConflict("problem.secret-key-elsewhere");
        }
        return keys.create(round);
    }

    /** Removes the ballot of a seat that no longer votes. */
    public void remove(UUID round, UUID seat) {
        keys.of(round)
                .ifPresent(ballotCipher -> jdbc.sql("DELETE FROM council_sealed_vote WHERE handle = ?")
                        .param(ballotCipher.handle(seat))
                        .update());
    }

    /** Returns all ballots that can be decrypted, in random order. */
    public List<String> open(UUID round) {
        Optional<BallotCipher> seal = keys.of(round);
        List<String> opened = new ArrayList<>(jdbc
                .sql("SELECT handle, content FROM council_sealed_vote WHERE round = ?")
                .param(round)
                .query((row, n) -> new Row(row.getString(1), row.getBytes(2)))
                .list()
                .stream()
                .flatMap(it -> seal.flatMap(key -> key.decrypt(it.handle(), it.content())).stream())
                .toList());
        Collections.shuffle(opened, new SecureRandom());
        return opened;
    }

    /** Deletes the ballots of a finished vote, and its key after the commit. */
    public void destroy(UUID round) {
        jdbc.sql("DELETE FROM council_sealed_vote WHERE round = ?").param(round).update();
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                keys.destroy(round);
            }
        });
    }

    /** At startup, deletes keys left over because the server stopped between the end of a vote and the deletion of its key. */
    @EventListener(ApplicationReadyEvent.class)
    @Transactional
    public void destroyLeftOver() {
        List<UUID> kept = keys.all();
        Stream<UUID> over = kept.isEmpty()
                ? Stream.empty()
                : jdbc
                        .sql(
                                "SELECT k FROM unnest(?::uuid[]) k WHERE NOT EXISTS (SELECT 1 FROM council_round WHERE id = k AND status = 'OPEN')")
                        .param(kept.toArray(UUID[]::new))
                        .query(UUID.class)
                        .list()
                        .stream();
        over.forEach(keys::destroy);
    }
}
