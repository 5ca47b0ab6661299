package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.assurance.proof.UnpackedProof.Verdict;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.InitiativeStatus;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.CouncilCommands;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;

/**
 * Checks that the proof of a council decision (a ZIP file for auditors) can be verified with only that file and a JVM.
 */
@HitoTest
@AtDepth(Depth.CI)
class DecisionProofTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    CouncilFixture councils;

    @Autowired
    CouncilCommands councilCommands;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @TempDir
    Path folder;

    private Stage stage;
    private UUID round;

    @BeforeEach
    void decide() {
        stage = fixture.registered();
        fixture.completeAllSteps(stage);
        round = fixture.openRound(stage).id();
    }

    @Test
    void aCouncilsProofDoesNotListTheStepsAfterALaterCheck() throws Exception {
        fixture.council(stage, Vote.APPROVE);
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, "submit-milestone");

        assertThat(answer(fixture.chair(stage)).getStatus()).isEqualTo(409);
        assertThat(answer(stage.director()).getStatus()).isEqualTo(200);

        fixture.completeAllSteps(stage);

        assertThat(answer(fixture.chair(stage)).getStatus()).isEqualTo(200);
    }

    @Test
    void closingAnInitiativeDoesNotReleaseTheStepsAfterItsLastCheck() throws Exception {
        fixture.council(stage, Vote.APPROVE);
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, "submit-milestone");

        councils.status(stage.initiative(), InitiativeStatus.CLOSED);

        assertThat(answer(fixture.chair(stage)).getStatus()).isEqualTo(409);
        assertThat(answer(stage.director()).getStatus()).isEqualTo(200);
    }

    @Test
    void verifierReportsChangedMissingAndAddedFiles() throws Exception {
        fixture.council(stage, Vote.APPROVE);
        UnpackedProof proof = UnpackedProof.of(zip(fixture.chair(stage)), folder.resolve("proof"));
        Verdict whole = proof.verify();
        assertThat(whole.output()).contains("Todo coincide / Everything matches");
        assertThat(whole.exitCode()).isZero();
        List<String> files = proof.files();
        assertThat(files)
                .contains("Verify.java", "README.txt", "index.html", "index.en.html", "records.jsonl")
                .anyMatch(it -> it.startsWith("files/"))
                .anyMatch(it -> it.startsWith("dossiers/") && it.endsWith(".es.pdf"))
                .anyMatch(it -> it.startsWith("entries/initiative-"))
                .anyMatch(it -> it.startsWith("checkpoints/"));

        assertThat(proof.text("index.html"))
                .as("forms and models are called as in the product")
                .containsPattern(">Votar el asunto, versión \\d+<")
                .doesNotContain(">vote-on-milestone:");
        assertThat(proof.text("index.en.html")).containsPattern(">Vote on the item, version \\d+<");

        assertThat(proof.text("Verify.java"))
                .as("whatever letters a computer expects")
                .matches("\\p{ASCII}+");

        for (String file : files) {
            Path path = proof.folder().resolve(file);
            byte[] content = Files.readAllBytes(path);
            if (!file.equals("Verify.java")) {
                byte[] flipped = content.clone();
                flipped[file.hashCode() % content.length < 0 ? 0 : file.hashCode() % content.length] ^= 1;
                Files.write(path, flipped);
                Verdict changed = proof.verify();
                assertThat(changed.exitCode()).as(file).isOne();
                assertThat(changed.output()).contains("ERROR / FAILED").contains(file);
                Files.write(path, content);
            }
        }
        String list = proof.text("files.txt");
        String records = proof.text("records.jsonl");
        String forged = records.replace("APPROVE", "REJECTS");
        Files.writeString(proof.folder().resolve("records.jsonl"), forged);
        Files.writeString(
                proof.folder().resolve("files.txt"),
                list.replace(DigestUtils.sha256Hex(records), DigestUtils.sha256Hex(forged)));
        assertThat(proof.verify().output())
                .as("with its right hash")
                .contains("signature does not match the file list");
        Files.writeString(proof.folder().resolve("records.jsonl"), records);
        Files.writeString(proof.folder().resolve("files.txt"), list);

        Files.writeString(proof.folder().resolve("files/more.txt"), "more");
        assertThat(proof.verify().output()).contains("Not in files.txt: files/more.txt");
        Files.delete(proof.folder().resolve("files/more.txt"));
        Files.delete(proof.folder().resolve("records.jsonl"));
        assertThat(proof.verify().output()).contains("not here: records.jsonl");
    }

    @Test
    void proofIsReproducibleAndReportsATamperedBallot() throws Exception {
        UUID chair = fixture.chair(stage);
        assertThat(answer(chair).getStatus()).as("while it is voted on").isEqualTo(409);
        fixture.council(stage, Vote.APPROVE);
        assertThat(answer(fixture.registered().director()).getStatus()).isEqualTo(404);
        byte[] first = zip(chair);
        fixture.registered();
        assertThat(zip(chair)).isEqualTo(first);

        jdbc.update("UPDATE council_ballot SET vote = 'REJECT' WHERE round = ? AND person = ?", round, chair);
        UnpackedProof proof = UnpackedProof.of(zip(chair), folder);
        Verdict changed = proof.verify();
        assertThat(changed.exitCode()).isOne();
        assertThat(changed.output()).contains("The record differs from the audit log", "ballot", "REJECT", "APPROVE");
        assertThat(proof.text("index.html"))
                .as("whoever only reads it is told as well")
                .contains(
                        "Parte de esta prueba se modificó fuera de Hito",
                        "En el historial figura «Aprobar»; aquí figura «Rechazar»")
                .containsPattern("href=\"history/initiative-[^\"]+#\\d+\"");
        assertThat(proof.text("index.en.html")).contains("Part of this proof was changed outside Hito");

        jdbc.update(
                "UPDATE council_round_seat SET recusal = 'DECLARED', recused_at = past_change() WHERE round = ? AND holder = ?",
                round,
                chair);
        assertThat(answer(chair).getStatus()).as("once recused").isEqualTo(403);
    }

    /** The index shows the same as the round's page. */
    @Test
    void theIndexSaysWhoAskedForARecusalAndWhoRuledOnItAndWhy() throws Exception {
        SubmittedMilestone council = councils.council(4);
        UUID asked = councils.last(council).id();
        UUID claim = councils.as(
                council.members().get(1),
                () -> councilCommands.claim(asked, council.seats().get(2), "Su firma vende el terreno"));
        councils.run(council.chair(), () -> councilCommands.rule(asked, claim, true, "He visto la oferta"));
        for (int voter : List.of(0, 1)) {
            councils.vote(council, voter, Vote.APPROVE);
        }

        round = asked;
        String index = HtmlUtils.htmlUnescape(
                UnpackedProof.of(zip(council.chair()), folder).text("index.html"));
        assertThat(index)
                .containsPattern("presentó una recusación: Su firma vende el terreno")
                .containsPattern("la aceptó: He visto la oferta")
                .containsOnlyOnce("He visto la oferta");
    }

    private byte[] zip(UUID person) throws Exception {
        MockHttpServletResponse answer = answer(person);
        assertThat(answer.getStatus()).isEqualTo(200);
        return answer.getContentAsByteArray();
    }

    private MockHttpServletResponse answer(UUID person) throws Exception {
        return mvc.perform(get("/api/rounds/" + round + "/proof.zip").with(as.person(person)))
                .andReturn()
                .getResponse();
    }
}
