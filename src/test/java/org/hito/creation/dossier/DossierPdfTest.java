package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.token.Tokens;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that the PDF of a submitted dossier shows what the council received, with its hash. */
@HitoTest
@AtDepth(Depth.CI)
class DossierPdfTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Tokens tokens;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Test
    void aSubmissionHasAReproduciblePdfWithItsFingerprintForItsReaders() throws Exception {
        Stage stage = fixture.registered();
        UUID chair = fixture.chair(stage);
        String path = "/initiatives/" + stage.initiative() + "/dossier";
        print(404, chair, path + ".pdf", "es");
        print(404, stage.director(), path + ".pdf", "es");
        fixture.work(stage);
        assertThat(page(stage.director(), path)).doesNotContain("dossier.pdf");
        fixture.completeAllSteps(stage);

        byte[] paper = print(200, chair, path + ".pdf?phase=MOBILISATION&round=1", "es");
        String words = MinutesPdfText.text(paper);
        assertThat(words)
                .containsSubsequence(
                        "Expediente · I. Movilización",
                        "Resumen de la dirección",
                        "Contenido",
                        "Hipótesis",
                        "Texto verosímil",
                        "Huella (SHA-256)")
                .doesNotContain("Adjunte el estudio")
                .contains("Comprobación Huella verificada", "Viabilidad del entorno");
        assertThat(MinutesPdfText.removeWhitespace(words)).contains(hash(stage, Phase.MOBILISATION));
        assertThat(print(200, stage.director(), path + ".pdf", "es")).isEqualTo(paper);
        assertThat(MinutesPdfText.text(print(200, chair, path + ".pdf", "en")))
                .contains("Dossier", "Fingerprint verified");
        print(404, chair, path + ".pdf?phase=MOBILISATION&round=2", "es");
        print(404, chair, path + ".pdf?phase=STRATEGY", "es");
        print(400, chair, path + ".pdf?phase=SOMETHING", "es");
        print(404, fixture.person("stranger", null), path + ".pdf", "es");
        PdfUa.assertConforms(paper);
        for (UUID reader : List.of(chair, stage.director())) {
            for (String page : List.of(path, path + "/print")) {
                assertThat(page(reader, page)).contains(path + ".pdf?phase=MOBILISATION&amp;round=1");
            }
        }
        assertThat(page(chair, path + "/print"))
                .containsSubsequence("Resumen de la dirección", ">Hipótesis</h2>", hash(stage, Phase.MOBILISATION));
    }

    @Test
    void pdfsOfLaterSubmissionsIncludeEarlierRemarksAndThePhasesSteps() throws Exception {
        Stage stage = fixture.registered();
        fixture.advisers(stage, 2);
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.completeAllSteps(stage);

        assertThat(paper(stage, "MOBILISATION"))
                .contains("Observaciones de la presentación anterior", "Presentación 2");
        assertThat(paper(stage, "STRATEGY"))
                .containsSubsequence("Expediente · II. ", "Visión y retos", "Insumos", "Caracterización del cluster");
        PdfUa.assertConforms(print(200, stage.director(), "/initiatives/" + stage.initiative() + "/dossier.pdf", "en"));
    }

    private String paper(Stage stage, String phase) throws IOException {
        return MinutesPdfText.text(print(
                200, stage.director(), "/initiatives/" + stage.initiative() + "/dossier.pdf?phase=" + phase, "es"));
    }

    private String hash(Stage stage, Phase phase) {
        return jdbc.sql("SELECT sha256 FROM creation_dossier WHERE initiative = :initiative AND phase = :phase")
                .params(Map.of("initiative", stage.initiative(), "phase", phase.name()))
                .query(String.class)
                .single();
    }

    private byte[] print(int status, UUID reader, String path, String language) throws IOException {
        return Answer.bytes(
                mvc,
                status,
                get("/api" + path)
                        .header(
                                "Authorization",
                                "Bearer " + tokens.create(reader).token())
                        .header("Accept-Language", language));
    }

    private String page(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).cookie(as.cookie(reader)));
    }
}
