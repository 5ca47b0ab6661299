package org.hito.journey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests the audit proof of a funder's statement: a ZIP file that is verified offline by the program inside it. In a
 * project with two funders, it must prove the funder's own entries and reveal any change.
 */
@AtDepth(Depth.CI)
class StatementProofTest extends ProjectJourney {

    @TempDir
    Path folder;

    @Test
    void provesTheFundersOwnLinesAndDetectsChanges(@Autowired JdbcClient database) throws Exception {
        String project = propose(Map.of("screeningCost", of(100_000)));
        next(project, "decide-gate", Map.of("grounds", of("Lo respalda Fondo Reservado")));
        String receipt = upload();
        JsonNode own = fund(project, "Fondo Propio", 7_351, receipt);
        JsonNode other = fund(project, "Fondo Reservado", 9_000, upload());
        spendOfProject(project, 600, "Laboratorio Compartido").must(201);
        String statement = "/actors/" + id(own.path("organisation")) + "/statement";
        String path = "/api" + statement + "/proof.zip";
        String entries = "entries/initiative-" + initiative + ".jsonl";
        String evidence = "files/" + receipt + ".pdf";

        UnpackedProof proof = download("secretary", path);

        assertVerdict(proof, 0, "Everything matches");
        assertThat(page("secretary", statement)).contains(statement + "/proof.zip");
        assertThat(proof.text("index.en.html")).contains("statement.pdf", "does not prove");
        assertThat(proof.text("records.jsonl")).contains("7351", "Estudio de Fondo Propio", "Laboratorio Compartido");
        assertThat(proof.files()).filteredOn(it -> it.startsWith("files/")).containsExactly(evidence);
        for (String file : proof.files()) {
            assertThat(Files.readString(proof.folder().resolve(file), ISO_8859_1))
                    .as(file)
                    .doesNotContain("Reservado", id(other), id(other.path("organisation")));
        }
        assertChangeFails(proof, "statement.json", ":7351", ":7352");
        assertChangeFails(proof, entries, ":7351", ":7352");
        assertChangeFails(proof, evidence, "PDF", "FDP");

        String change = "UPDATE contribution SET amount = ? WHERE id = ?::uuid";
        database.sql(change).params(8_000, id(own)).update();
        try {
            assertVerdict(download("director", path), 1, "The record differs");
        } finally {
            database.sql(change).params(7_351, id(own)).update();
        }

        assertVerdict(
                download("auditor", path + "?to=" + LocalDate.parse(today()).minusDays(5)), 0, "Everything matches");
        for (String outsider : List.of("council1", "admin")) {
            Answer.of(pages, 404, get(path).with(as.person(outsider)));
        }
    }

    private void assertChangeFails(UnpackedProof proof, String name, String from, String to) throws Exception {
        Path file = proof.folder().resolve(name);
        String original = Files.readString(file, ISO_8859_1);
        Files.writeString(file, original.replace(from, to), ISO_8859_1);
        assertVerdict(proof, 1, name);
        Files.writeString(file, original, ISO_8859_1);
    }

    private void assertVerdict(UnpackedProof proof, int exit, String message) throws Exception {
        UnpackedProof.Verdict verdict = proof.verify();
        assertThat(verdict.output()).contains(message);
        assertThat(verdict.exitCode()).isEqualTo(exit);
    }

    private UnpackedProof download(String person, String path) throws Exception {
        return UnpackedProof.of(client.bytes(person, path), Files.createTempDirectory(folder, person));
    }

    /** Records a pledge, its receipt and one expense. */
    private JsonNode fund(String project, String funder, int amount, String receipt) {
        JsonNode pledge = post(
                        "/api/contributions",
                        Map.of(
                                "initiative",
                                initiative,
                                "project",
                                project,
                                "contributor",
                                funder,
                                "source",
                                "PRIVATE",
                                "form",
                                "CASH",
                                "currency",
                                "COP",
                                "due",
                                today(),
                                "purpose",
                                "Ensayos",
                                "amount",
                                amount))
                .must(201)
                .body();
        String path = "/api/contributions/" + id(pledge);
        post(
                        path + "/receipts",
                        Map.of("day", today(), "amount", amount, "concept", "Giro", "evidence", List.of(receipt)))
                .must(200);
        post(path + "/spendings", Map.of("day", today(), "amount", 100, "concept", "Estudio de " + funder))
                .must(200);
        return pledge;
    }

    private String upload() {
        return id(client.upload("secretary", initiative, "giro.pdf", ApiClient.PDF)
                .must(201)
                .body());
    }

    private static String id(JsonNode record) {
        return record.path("id").asString();
    }
}
