package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.hito.assurance.proof.PreparedProofs.PreparedProof;
import org.hito.assurance.proof.PreparedProofs.State;
import org.hito.identity.erasure.DataErased;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a prepared proof (a ZIP file that auditors verify offline) can no longer be downloaded once personal data
 * have been erased.
 */
class PreparedProofsTest {

    private final ErasureHistory erasures = mock(ErasureHistory.class);
    private final PreparedProofs preparedProofs = new PreparedProofs(erasures, TestClock.running());
    private final UUID person = UUID.randomUUID();

    @AfterEach
    void end() {
        preparedProofs.stop();
    }

    @Test
    void erasureInvalidatesStoredAndInProgressProofs() throws InterruptedException {
        preparedProofs.make(person, "/before", proof(() -> {}));
        finish("/first");
        Path file = Objects.requireNonNull(kept("/before").file());
        assertThat(file).exists();

        preparedProofs.make(person, "/meanwhile", proof(() -> {
            when(erasures.last()).thenReturn(7L);
            preparedProofs.outdate(new DataErased());
        }));
        finish("/after");

        assertThat(file).doesNotExist();
        assertThat(kept("/before").state()).isEqualTo(State.OUTDATED);
        assertThat(kept("/meanwhile").state()).isEqualTo(State.OUTDATED);
        assertThat(kept("/meanwhile").file()).isNull();
        finish("/last");
        assertThat(kept("/after").state()).isEqualTo(State.MADE);
    }

    @Test
    void erasureOnAnotherInstanceInvalidatesAndDeletesAStoredProof() throws InterruptedException {
        preparedProofs.make(person, "/before", proof(() -> {}));
        finish("/first");
        Path file = Objects.requireNonNull(kept("/before").file());

        when(erasures.last()).thenReturn(7L);

        assertThat(kept("/before").state()).isEqualTo(State.OUTDATED);
        assertThat(file).doesNotExist();
    }

    /** Proofs are written one at a time, so when this one begins, all earlier ones are done. */
    private void finish(String about) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        preparedProofs.make(person, about, proof(begun::countDown));
        assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
    }

    private PreparedProof kept(String about) {
        return preparedProofs.find(person, about).orElseThrow();
    }

    private static Proofs.Proof proof(Runnable meanwhile) {
        return new Proofs.Proof("name", "file.zip", (out, percent) -> {
            out.write(1);
            meanwhile.run();
        });
    }
}
