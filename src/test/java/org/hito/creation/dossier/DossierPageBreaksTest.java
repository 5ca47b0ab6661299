package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.council.comparison.NamedStep;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.RenamedRows;
import org.hito.form.TestForms;
import org.hito.testing.PdfText;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints dossiers with answers of many lengths, and checks where their pages end. */
class DossierPageBreaksTest {

    private static final FormSchema FORM =
            TestForms.form("{'type':'textarea','key':'opening','label':'Rótulo inicial'}", """
            {'type':'group','id':'First','label':'Rótulo del grupo','components':[
              {'type':'group','id':'Inner','label':'Rótulo interior','components':[
                {'type':'textarea','key':'text','label':'Rótulo del texto'},
                {'type':'textfield','key':'fact','label':'Dato'}]}]}""", """
            {'type':'group','id':'Second','label':'Rótulo de la lista','components':[
              {'type':'dynamiclist','path':'rows','label':'Lista','components':[
                {'type':'textfield','key':'name','label':'Cabecera'},
                {'type':'number','key':'amount','label':'Monto'},
                {'type':'textarea','key':'detail','label':'Detalle'}]}]}""");

    /** A line that only announces what follows it. */
    private static final Pattern ANNOUNCEMENT = Pattern.compile(
            "(Rótulo|Cabecera|Muestra \\(Ana Mesa\\)$|Ana Mesa, |Observaci|De: |Cambios en|Dato Antes|Conceptos|Consulta|Asesor |Contenido|Huella del).*");

    private static final Pattern ROW_START = Pattern.compile("inicio(\\d+)\\.");

    private int rows;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void noPageEndsWithAHeadingOrInsideARow(int seed) throws IOException {
        Random random = new Random(seed);
        List<DossierView.Section> steps = IntStream.range(0, 40)
                .mapToObj(it -> SampleDossiers.step(FORM, answers(random)))
                .toList();
        List<DossierView.Remark> remarks = IntStream.rangeClosed(1, 20)
                .mapToObj(it ->
                        new DossierView.Remark(it, "Cámara", words(random, 200), words(random, 90), changes(random)))
                .toList();
        List<DossierView.Consultation> opinions =
                IntStream.range(0, 8).mapToObj(it -> consultation(it, random)).toList();

        List<String> pages = pages(SampleDossiers.pdf(SampleDossiers.submitted(steps, List.of(), remarks, opinions)));

        assertThat(pages)
                .hasSizeGreaterThan(30)
                .extracting(page -> page.substring(page.lastIndexOf('\n') + 1).strip())
                .noneMatch(ANNOUNCEMENT.asMatchPredicate());
        int found = 0;
        for (String page : pages) {
            for (MatchResult start : ROW_START.matcher(page).results().toList()) {
                found++;
                assertThat(page).contains("fin" + start.group(1) + ".");
                assertThat(page.substring(0, start.start())).containsAnyOf("Cabecera", "Asesor");
            }
        }
        assertThat(found).isEqualTo(rows);
    }

    @Test
    void answersThatAreLongerThanAPageArePrintedWhole() throws IOException {
        ObjectNode data = TestForms.json("{}").put("opening", words(2000)).put("fact", words(1200));
        ArrayNode list = data.putArray("rows");
        addRow(list, words(1000), words(2500));
        addRow(list, words(1), words(1));

        byte[] pdf = SampleDossiers.pdf(SampleDossiers.submitted(List.of(SampleDossiers.step(FORM, data))));

        String text = PdfText.withinPages(pdf);
        assertThat(text.split("palabra", -1)).hasSize(2000 + 1200 + 1000 + 2500 + 2 + 1);
        assertThat(text).containsSubsequence("inicio0.", "fin0.", "inicio1.", "fin1.", SampleDossiers.HASH);
        assertThat(pages(pdf))
                .extracting(page -> page.substring(page.lastIndexOf('\n') + 1).strip())
                .hasSizeGreaterThan(1)
                .noneMatch(ANNOUNCEMENT.asMatchPredicate());
        PdfUa.assertConforms(pdf);
    }

    @Test
    void aNarrowColumnBreaksNeitherItsNumbersNorItsHeading() throws IOException {
        FormSchema form = TestForms.form("""
                {'type':'dynamiclist','path':'rows','label':'Lista','components':[
                  {'type':'textfield','key':'name','label':'Cifra'},
                  {'type':'number','key':'value','label':'Valor'},
                  {'type':'number','key':'amount','label':'Monto'},
                  {'type':'textfield','key':'source','label':'Fuente'},
                  {'type':'textfield','key':'unit','label':'Unidad'}]}""");
        ObjectNode data = TestForms.json("{}");
        data.putArray("rows")
                .addObject()
                .put("name", words(12))
                .put("value", 4)
                .put("amount", 420_000_000)
                .put("source", words(7))
                .put("unit", words(7));

        byte[] pdf = SampleDossiers.pdf(SampleDossiers.submitted(List.of(SampleDossiers.step(form, data))));

        assertThat(PdfText.withinPages(pdf)).contains("Valor", "420.000.000");
    }

    @Test
    void aMapStaysWithItsHeadingAndShowsTheDesiredStateOnlyIfItDiffers() throws IOException {
        Random random = new Random(4);
        List<DossierView.Section> steps = new ArrayList<>();
        for (int size = 1; size <= 8; size++) {
            ObjectNode data = TestForms.json("{}").put("asIs", words(random, 300));
            ArrayNode components = data.putArray("components");
            for (int i = 0; i < size * 3; i++) {
                components
                        .addObject()
                        .put("name", "Componente " + i)
                        .put("role", i % 2 == 0 ? "INPUT" : "OUTPUT")
                        .put("state", size > 5 && i == 0 ? "SHOULD_BE" : "AS_IS");
            }
            steps.add(SampleDossiers.step("map-cluster", data));
        }

        byte[] pdf = SampleDossiers.pdf(SampleDossiers.submitted(steps));

        List<String> pages = pages(pdf);
        assertThat(pages)
                .filteredOn(it -> it.contains(SampleDossiers.BYLINE))
                .hasSizeGreaterThan(4)
                .allSatisfy(page -> assertThat(page.substring(page.lastIndexOf(SampleDossiers.BYLINE)))
                        .contains("Insumos"));
        String text = String.join("\n", pages);
        assertThat(text.split("Situación actual", -1)).hasSize(8 + 1);
        assertThat(text.split("Situación deseada", -1)).hasSize(3 + 1);
        PdfUa.assertConforms(pdf);
    }

    private ObjectNode answers(Random random) {
        ObjectNode data = TestForms.json("{}");
        for (String key : List.of("opening", "text", "fact")) {
            if (random.nextBoolean()) {
                data.put(key, words(random, key.equals("fact") ? 40 : 250));
            }
        }
        ArrayNode list = data.putArray("rows");
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            addRow(list, words(random, 12), words(random, random.nextInt(4) == 0 ? 450 : 60));
        }
        return data;
    }

    private static List<NamedStep> changes(Random random) {
        return List.of(NamedStep.compared(
                "step",
                "Paso",
                List.of(FormValue.of("text", "Texto", "antes")),
                List.of(FormValue.of("text", "Texto", words(random, 60))),
                RenamedRows.NONE));
    }

    private void addRow(ArrayNode list, String name, String detail) {
        list.addObject()
                .put("name", "inicio" + rows + ". " + name)
                .put("amount", 12)
                .put("detail", detail + "fin" + rows + ".");
        rows++;
    }

    private DossierView.Consultation consultation(int number, Random random) {
        DossierView.Voice voice = new DossierView.Voice(
                "inicio" + rows + ".", "Empresa", "FAVOURABLE", words(random, 300) + "fin" + rows + ".");
        rows++;
        return new DossierView.Consultation(
                "c" + number, "Consulta", Instant.EPOCH, "DEADLINE", List.of(voice), List.of(), false, List.of());
    }

    private static String words(Random random, int most) {
        return words(1 + random.nextInt(most));
    }

    private static String words(int count) {
        return "palabra ".repeat(count);
    }

    /** The text of each page from top to bottom, without its footer and the entries of the contents. */
    private static List<String> pages(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            List<String> pages = new ArrayList<>();
            PDFTextStripper text = new PDFTextStripper();
            text.setSortByPosition(true);
            text.setLineSeparator("\n");
            for (int page = 1; page <= document.getNumberOfPages(); page++) {
                text.setStartPage(page);
                text.setEndPage(page);
                String all = text.getText(document);
                pages.add(all.substring(0, all.lastIndexOf(SampleDossiers.REFERENCE))
                        .replaceAll("(?m)^(Conceptos|Huella|Observaciones) de.*\\h\\d+$", "Entrada")
                        .strip());
            }
            return pages;
        }
    }
}
