package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.dashboard.report.ReportPaper.Part;
import org.hito.dashboard.report.ReportPaper.Table;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The table in front of the report with more initiatives than a page holds, and one initiative with more to tell than its page holds. */
@HitoTest
class ReportPaperTest {

    /** One blue point. */
    private static final String LOGO =
            "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGPgjkkCAAE/AMqNwaQhAAAAAElFTkSuQmCC";

    private static final List<String> HEADINGS = List.of("Iniciativa", "Fase", "Hito", "Previsto", "Esperado", "Tarde");

    @Autowired
    PdfPrinter printer;

    @Autowired
    ReportWords words;

    @Test
    void its_headings_stand_on_every_page() throws IOException {
        List<List<String>> sixty = IntStream.rangeClosed(1, 60)
                .mapToObj(it -> List.of("Cluster de nombre largo " + it, "Movilización", "M1", "2 feb", "9 feb", "5"))
                .toList();
        byte[] paper = print(new Table("", HEADINGS, sixty), List.of());

        try (PDDocument pdf = Loader.loadPDF(paper)) {
            assertThat(pdf.getNumberOfPages()).isGreaterThan(1);
            for (int page = 1; page <= pdf.getNumberOfPages(); page++) {
                PDFTextStripper text = new PDFTextStripper();
                text.setStartPage(page);
                text.setEndPage(page);
                assertThat(text.getText(pdf)).contains(HEADINGS).contains("Cluster de nombre largo");
            }
        }
        PdfUa.mustHold(paper);
    }

    @Test
    void an_initiative_of_which_there_is_much_to_tell_keeps_to_its_page_and_says_what_is_missing() throws IOException {
        String step = "Cumplir la condición: Presentar al consejo la póliza de cumplimiento que respalda el convenio ";
        String people = "Ana María Restrepo Gómez, Carlos Andrés Mejía";
        Part all = new Part(
                "Cluster de la moda y de la confección",
                "IC-2026-001",
                List.of(
                        table(4, "M1 · Movilización", "2 feb 2027", "9 feb 2027", ""),
                        table(30, step, people, "3 feb 2027"),
                        table(9, "M1, cluster movilizado", "Aprobada", "3 feb 2027")),
                Collections.nCopies(25, "3 feb 2027: " + people + " completó «" + step + "»."));

        byte[] paper = print(new Table("", HEADINGS, List.of()), List.of(OnePage.of(all, words)));

        try (PDDocument pdf = Loader.loadPDF(paper)) {
            assertThat(pdf.getNumberOfPages()).isEqualTo(2);
            assertThat(pdf.getPage(0).getResources().getXObjectNames())
                    .as("the logo")
                    .isNotEmpty();
            assertThat(new PDFTextStripper().getText(pdf)).contains("M1 · Movilización", "más", "Y más:");
        }
        PdfUa.mustHold(paper);
    }

    private static Table table(int rows, String... cells) {
        return new Table("Lista", HEADINGS.subList(0, cells.length), Collections.nCopies(rows, List.of(cells)));
    }

    private byte[] print(Table front, List<Part> parts) {
        return printer.print(new PdfSheet(
                "portfolio/report-paper",
                Map.of(
                        "language",
                        "es",
                        "title",
                        "Informe",
                        "period",
                        "Febrero",
                        "colour",
                        "#0b5c62",
                        "owner",
                        "Cámara de Prueba",
                        "logo",
                        LOGO,
                        "front",
                        front,
                        "parts",
                        parts),
                Locale.forLanguageTag("es"),
                UUID.randomUUID(),
                Instant.EPOCH));
    }
}
