package org.hito.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.InputStreamSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An upload is checked after its sender's permission, and before the transaction that locks its initiative. */
@HitoTest
class UploadOrderTest {

    private final List<Boolean> readInTransaction = new ArrayList<>();

    private final InputStreamSource file = () -> {
        readInTransaction.add(TransactionSynchronizationManager.isActualTransactionActive());
        return new ByteArrayInputStream("Notas".getBytes(StandardCharsets.UTF_8));
    };

    @Autowired
    CreationFixture fixture;

    @Autowired
    UploadDocument upload;

    @Test
    void onlyStoringTheFileHoldsTheLock() {
        Stage stage = fixture.registered();

        fixture.as(stage.director(), () -> upload.stream(stage.initiative(), "notas.txt", file, null));

        assertThat(readInTransaction).startsWith(false).endsWith(true).containsOnlyOnce(true);
    }

    @Test
    void aStrangersFileIsNotRead() {
        Stage stage = fixture.registered();

        assertThatThrownBy(() -> fixture.as(
                        fixture.person("stranger", "DIRECTOR"),
                        () -> upload.stream(stage.initiative(), "notas.txt", file, null)))
                .isInstanceOfAny(NotFound.class, NotAllowed.class);
        assertThat(readInTransaction).isEmpty();
    }
}
