package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.publication.version.PageVersions;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Checks the cluster's documents of the demonstration, whose initiatives have records as well as answers. */
@DemoTest
@AtDepth(Depth.CI)
class DemonstrationDocumentTest {

    private static final String ENERGY = "SELECT id FROM initiative WHERE name = 'Energía Eléctrica'";

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    PageVersions pages;

    @Autowired
    ParticipantRegister participants;

    @Autowired
    RunningYears years;

    @Test
    void everyInitiativesPdfIsAccessible() throws IOException {
        List<UUID> initiatives =
                jdbc.sql("SELECT id FROM initiative").query(UUID.class).list();

        assertThat(initiatives).hasSizeGreaterThan(4);
        for (UUID initiative : initiatives) {
            PdfUa.assertConforms(reader("auditor", initiative).file(200, "pdf"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"director", "council1"})
    void anOperatingClusterHasEveryChapterAndNamesOnlyWhomItsPublicPageNames(String user) throws IOException {
        UUID energy = jdbc.sql(ENERGY).query(UUID.class).single();
        RunningYear year = years.of(List.of(energy)).get(energy);
        List<String> named = pages.published(energy).orElseThrow().page().organisations();
        List<String> unnamed = participants.of(energy).stream()
                .map(it -> it.actor().name())
                .filter(it -> !named.contains(it))
                .toList();
        List<String> files = reader(user, energy).formats("").subList(1, 3);

        assertThat(named).isNotEmpty();
        assertThat(unnamed).isNotEmpty();
        assertThat(files)
                .hasSize(2)
                .allSatisfy(it -> assertThat(it)
                        .containsSubsequence(
                                "Resumen",
                                "Contenido",
                                "El cluster",
                                "La estrategia",
                                "Participantes y gobernanza",
                                "El plan",
                                "Los proyectos")
                        .contains(
                                "Plan de acción de " + year.year().number(),
                                "billones de pesos",
                                "Aportes comprometidos desde",
                                "Resultados",
                                "Laboratorio compartido de ensayos",
                                "Caso de demostración")
                        .contains(named)
                        .doesNotContain(unnamed)
                        .doesNotContain(year.actions().stream()
                                .map(YearAction::owner)
                                .filter(owner -> !named.contains(owner))
                                .toList())
                        .doesNotContain("Aún sin aprobación", "localhost", "Portal de oferta exportable"));
    }

    /** With {@code -Ddocs.write=true} it takes the README's pictures of these pages again. */
    @ParameterizedTest
    @CsvSource({"Hitos de la iniciativa, document-summary.png", "El cluster que queremos, document-map.png"})
    void thePagesThatTheReadmeShowsExist(String heading, String picture) throws IOException {
        byte[] file =
                reader("director", jdbc.sql(ENERGY).query(UUID.class).single()).file(200, "pdf");
        try (PDDocument pdf = Loader.loadPDF(file)) {
            PDFTextStripper text = new PDFTextStripper();
            text.setPageEnd("\f");
            List<String> all = List.of(text.getText(pdf).split("\f", -1));
            int[] found = IntStream.range(0, all.size())
                    .filter(it -> all.get(it).contains(heading))
                    .toArray();

            assertThat(found).hasSize(1);
            if (Boolean.getBoolean("docs.write")) {
                ImageIO.write(
                        new PDFRenderer(pdf).renderImageWithDPI(found[0], 110),
                        "png",
                        Path.of("src/docs/img", picture).toFile());
            }
        }
    }

    private DocumentReader reader(String user, UUID initiative) {
        return new DocumentReader(mvc, as, as.view(user).id(), initiative);
    }
}
