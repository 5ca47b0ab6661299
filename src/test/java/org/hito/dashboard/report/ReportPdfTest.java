package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.dashboard.report.ReportTable.Cell;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfText;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@HitoTest
class ReportPdfTest {

    /** One blue pixel. */
    private static final String LOGO =
            "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGPgjkkCAAE/AMqNwaQhAAAAAElFTkSuQmCC";

    @Autowired
    PdfPrinter printer;

    @Test
    void aLongTableRepeatsItsHeadingsOnEveryPage() throws IOException {
        ReportTable table = new ReportTable(
                "Lista",
                cells("Iniciativa", "Fase"),
                Collections.nCopies(90, cells("Cluster de nombre largo", "Movilización")),
                "");
        byte[] paper = print(table);

        try (PDDocument pdf = Loader.loadPDF(paper)) {
            assertThat(pdf.getNumberOfPages()).isGreaterThan(1);
            assertThat(pdf.getPage(0).getResources().getXObjectNames())
                    .as("the logo")
                    .isNotEmpty();
            for (int page = 1; page <= pdf.getNumberOfPages(); page++) {
                PDFTextStripper text = new PDFTextStripper();
                text.setStartPage(page);
                text.setEndPage(page);
                assertThat(text.getText(pdf)).contains("Iniciativa", "Fase", "Cluster de nombre largo");
            }
        }
        PdfUa.assertConforms(paper);
    }

    @Test
    void aLongWordInANameLeavesEveryColumnOnThePage() throws IOException {
        ReportTable table = new ReportTable(
                "Lista",
                cells("Iniciativa", "Fase", "Responsable"),
                List.of(cells("Cluster " + "W".repeat(150), "Movilización", "Ana & Luis")),
                "");

        assertThat(PdfText.withinPages(print(table))).contains("Responsable", "Movilización", "Luis");
    }

    @Test
    void noLengthOfTextLeavesTheLastPageNearlyEmpty() throws IOException {
        for (int rows : List.of(38, 41, 44, 47, 50, 53, 56, 92, 98)) {
            byte[] paper = print(
                    new ReportTable("Lista", cells("Iniciativa"), Collections.nCopies(rows, cells("Cluster")), ""));

            assertThat(PageFill.of(paper)).as("%d rows", rows).isNotEmpty().allMatch(it -> it > PageFill.NEARLY_EMPTY);
        }
    }

    private byte[] print(ReportTable table) {
        Map<String, Object> values = Map.of(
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
                "parts",
                List.of(ReportPdfPart.of("Resumen", List.of(), "", List.of(table))));

        return printer.print(new PdfSheet(
                "dashboard/report/report-paper",
                values,
                Locale.forLanguageTag("es"),
                UUID.randomUUID(),
                Instant.EPOCH));
    }

    private static List<Cell> cells(String... texts) {
        return Stream.of(texts).map(it -> new Cell(it, "")).toList();
    }
}
