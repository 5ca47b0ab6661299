package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.Checkpoints;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the sample of expenses, and that its verifier catches a server which signs a false one. */
@DemoTest
@AtDepth(Depth.CI)
class ExpenseSampleIT {
    private static final String QUERY = "?of=expenses&from=2000-01-01&to=2199-01-01&seed=maíz&size=";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    Checkpoints checkpoints;

    @TempDir
    Path folder;

    @Test
    void drawsTheLowestHashesPerPeso() {
        SortedMap<Double, String> expected = new TreeMap<>();
        jdbc.query(
                "SELECT id, amount FROM finance_movement WHERE kind = 'SPENT' AND cash AND currency = 'COP'", row -> {
                    expected.put(
                            new BigInteger(DigestUtils.sha256Hex("maíz:" + row.getString(1)), 16).doubleValue()
                                    / row.getDouble(2),
                            row.getString(1));
                });

        JsonNode sample = JsonMapper.shared()
                .readTree(
                        Answer.of(mvc, 200, get("/api/audit/sample" + QUERY + 5).with(as.person("auditor"))));

        assertThat(sample.path("among").asInt()).isEqualTo(expected.size());
        assertThat(sample.findValuesAsString("id"))
                .isEqualTo(List.copyOf(expected.values()).subList(0, 5));
    }

    @Test
    void theZipHoldsTheReceiptsAndVerifies() throws Exception {
        UnpackedProof proof = download(100);

        assertThat(proof.verify().output()).contains("Everything matches", "does not prove that the list");
        String receipt = proof.files().stream()
                .filter(it -> it.startsWith("files/"))
                .findFirst()
                .orElseThrow();
        assertThat(proof.text("expenses.html")).contains(receipt).doesNotContain("??");
    }

    @Test
    void aSignedSampleWithAnotherDrawOrAmountIsRejected() throws Exception {
        UnpackedProof proof = download(5);
        String first = JsonMapper.shared()
                .readTree(proof.text("sample.json"))
                .at("/drawn/0")
                .asString();

        sign(proof, "candidates.csv", proof.text("candidates.csv").replaceFirst(first + ",[^,]+,", "$0\\9"));
        assertThat(proof.verify().output()).contains("The expense differs from its entry", first);

        sign(proof, "candidates.csv", proof.text("candidates.csv").replaceFirst(first + ".*\n", ""));
        assertThat(proof.verify().output()).contains("The seed selects different expenses");
    }

    @Test
    void requiresAnAuditorAValidSizeAndAKnownSubject() {
        for (String path : List.of("/api/audit/sample", "/api/audit/sample.zip")) {
            Answer.of(mvc, 403, get(path + QUERY + 5).with(as.person("director")));
            Answer.of(mvc, 400, get(path + QUERY + 101).with(as.person("auditor")));
            Answer.of(mvc, 400, get(path + "?seed=1&of=cats").with(as.person("auditor")));
        }
    }

    private UnpackedProof download(int size) throws IOException {
        return UnpackedProof.of(
                Answer.bytes(
                        mvc, 200, get("/api/audit/sample.zip" + QUERY + size).with(as.person("auditor"))),
                folder);
    }

    private void sign(UnpackedProof proof, String file, String content) throws IOException {
        String list = proof.text("files.txt")
                .replace(DigestUtils.sha256Hex(proof.text(file)), DigestUtils.sha256Hex(content));
        Files.writeString(folder.resolve(file), content);
        Files.writeString(folder.resolve("files.txt"), list);
        Files.write(folder.resolve("files.sig"), checkpoints.sign(list));
    }
}
