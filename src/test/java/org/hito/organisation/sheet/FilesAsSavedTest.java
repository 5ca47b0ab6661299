package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.form.FieldError;
import org.hito.organisation.register.ActorKind;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.DeployedForms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.MessageSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests importing realistic lists of firms from chambers of commerce, in the forms in which people, Windows and
 * spreadsheet programs save them. All firms are invented.
 */
@HitoTest
class FilesAsSavedTest {

    private static final Locale SPANISH = Locale.forLanguageTag("es");

    @Autowired
    OrganisationSheetLabels organisationSheetLabels;

    @Autowired
    OrganisationSchema schema;

    @Autowired
    OrganisationColumns organisationColumns;

    @Autowired
    DeployedForms forms;

    @Autowired
    JsonMapper json;

    @Autowired
    MessageSource texts;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "windows-1252"})
    void accentedLettersAreReadInEverySupportedCharset(String charset) {
        String text = "Nombre;Municipio\r\nPanela Ñandú del Río S.A.S.;Popayán\r\nPEÑA & MUÑOZ HORNOS LTDA.;IBAGUÉ\r\n";

        Sheet sheet = read("a.csv", text.getBytes(Charset.forName(charset)));

        assertThat(sheet.header()).containsExactly("Nombre", "Municipio");
        assertThat(sheet.lines())
                .extracting(Sheet.Line::cells)
                .containsExactly(
                        List.of("Panela Ñandú del Río S.A.S.", "Popayán"),
                        List.of("PEÑA & MUÑOZ HORNOS LTDA.", "IBAGUÉ"));
    }

    @Test
    void typographicApostropheInWindows1252IsPreserved() {
        byte[] saved = "Nombre\r\nL’Atelier d’Argile S.A.S.\r\n".getBytes(Charset.forName("windows-1252"));

        assertThat(read("a.csv", saved).lines().get(0).cell(0)).isEqualTo("L’Atelier d’Argile S.A.S.");
    }

    @Test
    void headerIsFoundBelowTitlesAndTotalRowsAreSkipped() throws IOException {
        byte[] saved = workbook(book -> {
            Worksheet list = book.newWorksheet("Listado");
            line(list, 0, "CÁMARA DE COMERCIO DE LA SABANA");
            line(list, 1, "Empresas renovadas a 30 de junio");
            line(list, 3, "RAZÓN SOCIAL", "NIT", "DV", "Tipo de actor");
            line(list, 4, "ALFARERÍA ÑAPANGA S.A.S.", "901850004", "4", "Empresa");
            line(list, 5, "TOTAL", "1");
            line(list, 6, "Total: 1");
            line(book.newWorksheet("Notas"), 0, "Fuente: registro mercantil");
        });

        Sheet sheet = read("a.xlsx", saved);

        assertThat(sheet.lines()).extracting(Sheet.Line::number).containsExactly(5);
        assertThat(sheet.left())
                .containsExactlyInAnyOrder(
                        new IgnoredPart(IgnoredPart.Kind.TITLE, 1, "CÁMARA DE COMERCIO DE LA SABANA"),
                        new IgnoredPart(IgnoredPart.Kind.TITLE, 2, "Empresas renovadas a 30 de junio"),
                        new IgnoredPart(IgnoredPart.Kind.SHEET, 0, "Notas"),
                        new IgnoredPart(IgnoredPart.Kind.TOTAL, 6, "TOTAL"),
                        new IgnoredPart(IgnoredPart.Kind.TOTAL, 7, "Total: 1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "901850004",
                "901.850.004",
                "901,850,004",
                "901850004.0",
                "9,01850004E+08",
                "NIT 901850004-4",
                "901.850.004 – 4",
                "0901850004-4",
                "9018500044",
                "901 850 004-4"
            })
    void aTaxIdIsTheSameHoweverItIsWritten(String written) {
        ImportLine line = check("Nombre\tNIT\nAlfarería Ñapanga\t" + written + "\u00a0\n", ActorKind.FIRM);

        assertThat(line.errors()).isEmpty();
        assertThat(line.facts().taxId()).isEqualTo("901850004-4");
    }

    @Test
    void aTaxIdThatLostDigitsToAnExponentIsWrong() {
        assertThat(check("Nombre\tNIT\nAlfarería\t9,0185E+08\n", ActorKind.FIRM).errors())
                .extracting(FieldError::field)
                .containsExactly("taxId");
    }

    @Test
    void aFirmMayBeCalledLikeATotal() {
        Sheet sheet = map("Nombre;NIT;Tipo\nAlfar;;Empresa\nSuma;901.850.004-4;Empresa\nTotal 360;;Empresa\n", null)
                .sheet()
                .sheet();

        assertThat(sheet.lines()).hasSize(3);
    }

    @Test
    void aWrongCheckDigitStaysWrong() {
        assertThat(check("Nombre\tNIT\nAlfarería Ñapanga\t901850004-5\n", ActorKind.FIRM)
                        .errors())
                .singleElement()
                .satisfies(it -> assertThat(it.field()).isEqualTo("taxId"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#N/A",
                "#N/D",
                "#¡REF!",
                "#REF!",
                "#DIV/0!",
                "#¡DIV/0!",
                "#VALUE!",
                "#¡VALOR!",
                "#¿NOMBRE?",
                "Err:502",
                "####"
            })
    void spreadsheetErrorValueIsReportedNotReadAsAMunicipality(String error) {
        ImportLine line = check("Nombre;Municipio\nAlfarería Ñapanga;" + error + "\n", ActorKind.FIRM);

        assertThat(line.errors()).singleElement().satisfies(it -> {
            assertThat(it.field()).isEqualTo("municipality");
            assertThat(it.message(texts, SPANISH)).contains("tiene el error " + error);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "Microempresa, MICRO",
        "Pequeña empresa, SMALL",
        "Mediana empresa, MEDIUM",
        "Gran empresa, LARGE",
        "PEQUEÑA, SMALL"
    })
    void sizeLabelsOfTheCompanyRegisterAreRecognised(String written, String size) {
        assertThat(check("Nombre;Tamaño\nAlfarería Ñapanga;" + written + "\n", ActorKind.FIRM)
                        .facts()
                        .size())
                .hasToString(size);
    }

    @Test
    void listWithoutAKindColumnAsksForTheKind() {
        String text = "Razón social;NIT\nAlfarería;901850004\n";

        assertThat(map(text, null).openQuestions()).extracting(Question::key).containsExactly("kind");
        assertThat(check(text, ActorKind.ACADEMIA).facts().kind()).isEqualTo(ActorKind.ACADEMIA);
    }

    @Test
    void organisationKindValueIsNotMistakenForAHeader() {
        Sheet sheet = map("Afiliado;Categoría\nAlfarería;Empresa\nTelares;Empresa\n", null)
                .sheet()
                .sheet();

        assertThat(sheet.header()).containsExactly("Afiliado", "Categoría");
    }

    private ImportLine check(String text, ActorKind kind) {
        MappedSheet mapped = map(text, kind).sheet();
        OrganisationSheetColumns organisationSheetColumns =
                OrganisationSheetColumns.of(mapped, organisationColumns.taxIds(mapped));
        return new OrganisationRowValidator(
                        forms.latest("register-actor").schema(),
                        organisationSheetColumns,
                        organisationSheetLabels,
                        json)
                .check(organisationSheetColumns.lines().get(0));
    }

    private Mapping map(String text, ActorKind kind) {
        return Mapping.of(
                schema,
                List.of(new SheetReader().open("a.csv", text.getBytes(StandardCharsets.UTF_8))),
                Answers.NONE.with("kind", kind));
    }

    private Sheet read(String name, byte[] content) {
        return new SheetReader().open(name, content).sheet(schema::knownHeadings, null, null);
    }

    private interface Filling {
        void fill(Workbook book);
    }

    private static byte[] workbook(Filling filling) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(bytes, "Hito", "1.0")) {
            filling.fill(book);
        }
        return bytes.toByteArray();
    }

    private static void line(Worksheet sheet, int row, String... cells) {
        for (int i = 0; i < cells.length; i++) {
            sheet.value(row, i, cells[i]);
        }
    }
}
