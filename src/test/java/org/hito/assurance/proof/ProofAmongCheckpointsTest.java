package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hito.assurance.proof.UnpackedProof.Verdict;
import org.hito.audit.Checkpoints;
import org.hito.audit.SecondInstance;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;

/**
 * Checks that a proof (a ZIP file that auditors verify offline) includes the signed checkpoints of the audit log that
 * it needs, and matches a checkpoint saved elsewhere.
 */
@HitoTest
@AtDepth(Depth.THOROUGH)
class ProofAmongCheckpointsTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    Proofs proofs;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    DataSource database;

    @Value("${hito.data-dir}")
    Path data;

    @TempDir
    Path folder;

    @Test
    void decisionProofVerifiesAfterManyCheckpointsOfTwoInstances() throws Exception {
        SecondInstance another = new SecondInstance(folder.resolve("another"), database);
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        checkpoints.make();
        UUID round = fixture.openRound(stage).id();
        checkpoints.make();
        fixture.council(stage, Vote.APPROVE);
        for (int i = 0; i < 10; i++) {
            fixture.registered();
            checkpoints.make();
            another.checkpoint();
        }
        // When a full checkpoint is due depends on the streams that other tests left. The next one is partial again.
        if (!Files.readString(lastCheckpoint()).contains("whole")) {
            fixture.registered();
            checkpoints.make();
            another.checkpoint();
        }

        UnpackedProof decision = fits(fixture.chair(stage), round);
        assertThat(decision.files().stream().filter(it -> it.startsWith("checkpoints/")))
                .as("the first that saw it, the one that saw its forms, and the last of each other copy")
                .hasSizeBetween(2, 5);
        Path kept = keep(checkpoints());
        Verdict all = decision.verify(kept.toString());
        assertThat(all.output()).contains("Coincide / Matches: " + kept);
        assertThat(all.exitCode()).isZero();

        Path last = lastCheckpoint();
        Verdict one = decision.verify(last.toString());
        assertThat(Files.readString(last)).doesNotContain(stage.initiative().toString());
        assertThat(one.output())
                .contains("the checkpoint signs none of these entries. Pass the folder with all your checkpoints: "
                        + last);
        assertThat(one.exitCode()).isEqualTo(2);
    }

    private UnpackedProof fits(UUID person, UUID round) throws Exception {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        currentUser
                .as(ActingUser.person(person), () -> proofs.ofDecision(round))
                .writeTo(zip, percent -> {});
        UnpackedProof unpacked = UnpackedProof.of(zip.toByteArray(), folder.resolve("decision"));
        Verdict verdict = unpacked.verify();
        assertThat(verdict.output()).contains("Everything matches");
        assertThat(verdict.exitCode()).isZero();
        return unpacked;
    }

    private Path lastCheckpoint() throws IOException {
        return checkpoints().get(checkpoints().size() - 1);
    }

    private List<Path> checkpoints() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("checkpoints"))) {
            return files.filter(it -> it.toString().endsWith(".json"))
                    .sorted()
                    .map(Path::toAbsolutePath)
                    .toList();
        }
    }

    private Path keep(List<Path> files) throws IOException {
        Path kept = Files.createDirectories(folder.resolve("kept"));
        for (Path file : files) {
            Files.copy(file, kept.resolve(file.getFileName()));
        }
        return kept;
    }
}
