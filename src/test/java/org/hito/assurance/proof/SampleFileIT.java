package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.assurance.proof.UnpackedProof.Verdict;
import org.hito.audit.Checkpoints;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Tests the ZIP download of a random sample of council decisions for an audit. The same seed must give the same bytes.
 */
@DemoTest
@AtDepth(Depth.CI)
class SampleFileIT {

    private static final String DRAWN = "/audit/sample.zip?size=3&from=2020-01-01&seed=";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Checkpoints checkpoints;

    @TempDir
    Path folder;

    @Test
    void sampleZipIsReproducibleAndItsVerifierDetectsChanges() throws Exception {
        checkpoints.make();
        byte[] first = Answer.bytes(
                mvc, 200, get(DRAWN + "dos mil").with(as.visitor("auditor")).locale(Locale.forLanguageTag("es")));
        checkpoints.make();
        byte[] again = Answer.bytes(
                mvc,
                200,
                get("/api" + DRAWN + "dos mil").with(as.person("auditor")).locale(Locale.ENGLISH));
        UnpackedProof sample = UnpackedProof.of(first, folder.resolve("first"));
        UnpackedProof later = UnpackedProof.of(again, folder.resolve("again"));
        assertThat(sample.files())
                .isEqualTo(later.files())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(later.folder().resolve(it))
                        .hasSameBinaryContentAs(sample.folder().resolve(it)));
        assertThat(again).isEqualTo(first);
        assertThat(sample.text("index.html"))
                .contains("Muestra «dos mil»", "3 de las", "001/index.html", "003/index.html")
                .doesNotContain("??", "004/");
        assertThat(sample.text("index.en.html")).contains("Sample “dos mil”", "002/index.en.html");
        assertThat(new UnpackedProof(sample.folder().resolve("002")).verify().output())
                .contains("Todo coincide");

        assertThat(sample.text("files.txt")).contains("  001/records.jsonl", "  003/files.sig", "  index.html");
        Verdict whole = sample.verifyFromSource();
        assertThat(whole.output()).contains("Todo coincide").doesNotContain(" 0 registros");
        assertThat(whole.exitCode()).isZero();
        Path records = sample.folder().resolve("002/records.jsonl");
        Files.writeString(records, Files.readString(records) + "{}\n");
        assertThat(sample.verify().output())
                .contains("Does not match files.txt")
                .contains("002/records.jsonl");
        String right = DigestUtils.sha256Hex(later.text("002/records.jsonl"));
        String forged = DigestUtils.sha256Hex(sample.text("002/records.jsonl"));
        for (String list : List.of("002/files.txt", "files.txt")) {
            Path path = sample.folder().resolve(list);
            Files.writeString(path, Files.readString(path).replace(right, forged));
        }
        assertThat(sample.verify().exitCode()).as("with its right hash").isOne();
    }

    @Test
    void sampleProofPageIsOfferedToAuditorsOnly() {
        URI page = URI.create("/audit/sample/proof?seed=ma%C3%ADz%20%26%20caf%C3%A9&from=2020-01-01&to=2199-01-01");
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor("auditor")).locale(Locale.forLanguageTag("es"))))
                .contains("Preparar la prueba", "Muestra «maíz &amp; café»", BundledProofFile.PROGRAM.sha256());
        Answer.of(mvc, 403, get(page).with(as.visitor("director")));
        Answer.of(mvc, 400, get("/audit/sample/proof").with(as.visitor("auditor")));
    }

    @Test
    void sampleDownloadRequiresAnAuditorASeedAndAValidSize() {
        Answer.of(mvc, 403, get(DRAWN + "1").with(as.visitor("director")));
        Answer.of(mvc, 400, get("/api/audit/sample.zip").with(as.person("auditor")));
        Answer.of(mvc, 400, get("/api/audit/sample.zip?size=0&seed=1").with(as.person("auditor")));
    }
}
