package org.hito.workflow.paste;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Row;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.PasteSource;
import org.hito.onboarding.TestWorkbook;
import org.hito.organisation.sheet.TestVocabularies;
import org.hito.platform.i18n.MessageBundles;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.testing.Mutator;
import org.hito.workflow.paste.PastedRows.Anchor;
import org.hito.workflow.paste.PastedRows.Reading;
import org.hito.workflow.paste.PastedRows.Result;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Pastes into the lists of the real forms. */
class PastedRowsTest {

    private static final MessageSource TEXTS =
            MessageBundles.of("i18n/paste", "i18n/spreadsheet", "i18n/organisation", "i18n/choices");
    private static final FormField SCHEDULE = list("creation/schedule-activities", "activities");
    private static final FormField ACTORS = list("creation/identify-actors", "actors");
    private static final FormField CASH = list("creation/secure-resources", "cash");
    private static final FormField PROGRESS = list("operation/report-quarter", "actions");

    private final PastedRows pasted = new PastedRows(new SheetReader(), TestVocabularies.organisations(TEXTS), TEXTS);

    @BeforeEach
    void useSpanish() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void cellsFromExcelFollowTheColumnsAndShareOneDateOrder() throws IOException {
        Result result = paste(
                SCHEDULE,
                "[{'_id':'a','activity':null,'start':null}]",
                Files.readString(Path.of("src/test/resources/pasted/paste-excel-activities.tsv")));

        assertThat(result.rows()).isEqualTo(rows("""
                [{'activity':'Taller','deliverable':'Informe','owner':'Ana','start':'2027-02-01','end':'2027-03-15'},
                 {'activity':'Feria','deliverable':'Stand','owner':'Luis','start':'2027-04-01','end':'2027-04-15'}]"""));
        assertThat(result.messages())
                .containsExactly(
                        "Filas agregadas: 2. Revise la lista antes de continuar.",
                        "No se encontraron encabezados, así que las columnas se tomaron en el orden de la lista.");
    }

    @Test
    void aMonthIsNamedWithItsDayAndUnreadableValuesStay() {
        Result result = paste(
                SCHEDULE,
                "[]",
                "Actividad\tInicio\tFin\tMeta\tÁrea que mide\nA\t01/02/2027\tpronto\tmucho\tzzz\nB\tmarzo 2027\t\t12,5");

        assertThat(result.rows()).isEqualTo(rows("""
                [{'activity':'A','start':'2027-02-01','end':'pronto','target':'mucho','area':'zzz'},
                 {'activity':'B','start':'2027-03-01','target':12.5}]"""));
        assertThat(report(result))
                .contains("«marzo 2027» se leyó como «1 de marzo de 2027»")
                .contains("«Fin» («pronto»)", "«Meta» («mucho»)", "«Área que mide» («zzz»)");
    }

    @Test
    void headingsMayBeNearFormsButAreNotGuessed() {
        Result result = paste(SCHEDULE, "[]", """
                Plan 2027
                N.º\tFecha de inicio\tNOMBRE DE LA ACTIVIDAD\tFecha\t¿Responsables?\tNotas
                1\t15/02/2027\tTaller\t16/02/2027\tAna\tx
                """);

        assertThat(result.rows()).isEqualTo(rows("[{'activity':'Taller','start':'2027-02-15','owner':'Ana'}]"));
        assertThat(report(result)).contains("«Plan 2027»", "no se usan: Fecha (D), Notas (F).");
    }

    @Test
    void dataThatResemblesHeadingsTotalsOrNotesStays() {
        assertThat(values(paste(SCHEDULE, "[]", "Actividad 1\tEntregable\tAna\nTotal\nNota: revisar"), "activity"))
                .containsExactly("Actividad 1", "Total", "Nota: revisar");
        assertThat(report(paste(SCHEDULE, "[]", "Actividades\nTaller"))).contains("agregadas: 1", "«Actividades»");
    }

    @Test
    void quotedLineBreaksStayOnlyInATextareaAndStrayQuotesAreText() {
        Result result = paste(
                list("creation/identify-markets", "trends"),
                "[]",
                "Fuente\tTendencia\n\"Uno\r\ndos\"\t\"Tres\n- \"\"cuatro\"\"\"\n\"Origen\" local\ta;b\n\"Abierta\tTubo de 5\"\n");

        assertThat(values(result, "source")).containsExactly("Uno dos", "\"Origen\" local", "\"Abierta");
        assertThat(values(result, "trend")).containsExactly("Tres\n- \"cuatro\"", "a;b", "Tubo de 5\"");
    }

    @Test
    void aCellWithTheBulletsOfWordStaysOneCell() {
        FormField trends = list("creation/identify-markets", "trends");
        String text = "Fuente\tTendencia\r\nCenso\t\"•\tMás moda\n•\tMenos cuero\"\r\n";
        UploadedFile file = new UploadedFile("tendencias.tsv", text.getBytes(StandardCharsets.UTF_8));

        for (Result result : List.of(
                paste(trends, "[]", text), pasted.importFile(trends, rows("[]"), file, Set.of(), Reading.AUTOMATIC))) {
            assertThat(values(result, "trend")).containsExactly("• Más moda\n• Menos cuero");
        }
    }

    @Test
    void strayQuotesInTwoRowsDoNotJoinThem() {
        assertThat(values(paste(SCHEDULE, "[]", "\"Taller\tInforme\nFeria\tTubo de 5\""), "activity"))
                .containsExactly("\"Taller", "Feria");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "•\tTaller; luego, informe\r\n•\tFeria\r\n", "1.\tTaller; luego, informe\n\n2.\tFeria",
                        "- Taller; luego, informe\n- Feria",
                "\uf0b7\tTaller; luego, informe\no\tFeria", "Taller; luego, informe\nFeria",
                        "1\tTaller; luego, informe\t\n2\tFeria\t"
            })
    void linesFromWordGiveCleanRows(String text) {
        assertThat(paste(SCHEDULE, "[]", text).rows())
                .isEqualTo(rows("[{'activity':'Taller; luego, informe'},{'activity':'Feria'}]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Taller;Informe, acta\nFeria;Stand", "Taller; Informe, acta\nFeria; Stand"})
    void semicolonsSeparateTypedCells(String text) {
        assertThat(values(paste(SCHEDULE, "[]", text), "deliverable")).containsExactly("Informe, acta", "Stand");
    }

    @Test
    void aPastedRowCompletesTheRowOfItsNameUnlessItConflicts() {
        ArrayNode before = rows("""
                [{'_id':'a','contributor':'Cámara','currency':'COP'},{'_id':'b','contributor':'Alcaldía','amount':5},{'_id':'c','currency':'COP'}]""");
        ArrayNode copy = before.deepCopy();

        Result result = pasted.paste(
                CASH,
                before,
                "Aportante\tMonto\ncamara\tUS$ 1.500\nAlcaldía\t$ 2 millones",
                null,
                Set.of(),
                Reading.AUTOMATIC);

        assertThat(result.rows()).isEqualTo(rows("""
                [{'_id':'a','contributor':'Cámara','currency':'USD','amount':1500},{'_id':'b','contributor':'Alcaldía','amount':5},
                 {'contributor':'Alcaldía','amount':2000000,'currency':'COP'}]"""));
        assertThat(result.messages()).singleElement().asString().contains("agregadas: 1. Filas completadas: 1.");
        assertThat(before).isEqualTo(copy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Cifras en pesos\nActor\tTipo de compromiso\tValor (USD)\nFirma\tDinero\t4800",
                "Actor\tTipo de compromiso\tValor (USD)\nFirma\tDinero\t4800",
                "Actor\tTipo de compromiso\tValor\tMoneda\nFirma\tDinero\t4800\tUSD"
            })
    void dollarsAreNeverTakenAsPesos(String text) {
        Result result = paste(list("creation/record-commitments", "commitments"), "[]", text);

        assertThat(values(result, "amount")).containsExactly("4800");
        assertThat(values(result, "currency")).containsExactly("USD");
    }

    @Test
    void aKeptAmountKeepsItsCurrency() {
        String before = "[{'contributor':'Cámara','amount':5000,'currency':'COP'}]";

        Result result =
                pasted.paste(CASH, rows(before), "USD 100", new Anchor(0, "amount"), Set.of(), Reading.AUTOMATIC);

        assertThat(result.rows()).isEqualTo(rows(before));
        assertThat(report(result)).contains("«USD 100»");
    }

    @Test
    void anAmountInAnotherCurrencyThanTheFixedOneIsNamed() {
        Result result =
                paste(list("creation/secure-resources", "inKind"), "[]", "Aportante\tValor estimado (USD)\nSENA\t100");

        assertThat(values(result, "estimatedValue")).containsExactly("100 USD");
        assertThat(report(result)).contains("La moneda de «100 USD»");
    }

    @Test
    void withoutNamesAPasteFillsDownAndNeverOverwrites() {
        ArrayNode before = rows(
                "[{'activity':'A'},{'activity':'B','owner':'Eva'},{'activity':'C'},{'activity':'D','owner':null}]");

        Result result = pasted.paste(
                SCHEDULE, before, "Ana\n\nLuis\nInés\n", new Anchor(1, "owner"), Set.of(), Reading.AUTOMATIC);

        assertThat(values(result, "owner")).containsExactly("", "Eva", "", "Luis", "Inés");
        assertThat(report(result)).contains("agregadas: 1. Filas completadas: 1.", "No se tomó: «Ana»");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Acción\tAvance\nFeria\t50 %\nOtra\t1\nTaller\t10",
                "Feria\t50\nOtra\t1\nTaller\t10",
                "10\n50\nOtra"
            })
    void aFixedListGetsNoNewRows(String text) {
        Result result = paste(PROGRESS, "[{'name':'Taller'},{'name':'Feria'}]", text);

        assertThat(result.rows()).isEqualTo(rows("[{'name':'Taller','progress':10},{'name':'Feria','progress':50}]"));
        assertThat(report(result)).contains("no admite filas nuevas", "«Otra»");
    }

    @Test
    void aPositionColumnIsNamedOnlyIfItDoesNotCountTheRows() {
        FormField list = FormSchema.read("ranks.form", """
                {"type":"default","id":"ranks","schemaVersion":18,"components":[{"type":"dynamiclist","id":"l","path":"rows","label":"Filas",
                 "allowAddRemove":true,"components":[{"type":"number","id":"r","key":"rank","label":"Orden","properties":{"position":"true"}},
                 {"type":"textfield","id":"n","key":"name","label":"Nombre"}]}]}""").field("rows").orElseThrow();

        assertThat(paste(list, "[]", "Nombre\tOrden\nA\t1\nB\t2").messages()).hasSize(1);
        Result result = paste(list, "[]", "2\tA\n1\tB");
        assertThat(result.rows()).isEqualTo(rows("[{'name':'A'},{'name':'B'}]"));
        assertThat(report(result)).contains("«2» (A)");
    }

    @Test
    void aTagListTakesSeveralLabels() {
        FormField list = list("creation/plan-communication", "audiences");
        List<FormOption> options = FormField.flatten(list.children()).get(1).options();

        Result result = paste(
                list,
                "[]",
                "Medios\tResponsable\n%s; %s, palomas\tAna"
                        .formatted(options.get(0).label(), options.get(1).value()));

        assertThat(result.rows().path(0).path("means").valueStream().map(JsonNode::asString))
                .containsExactly(options.get(0).value(), options.get(1).value());
        assertThat(report(result)).contains("«palomas»");
    }

    @Test
    void organisationsTakeTheWordsOfTheRegister() {
        Result result = pasted.paste(
                ACTORS,
                rows("[{'name':'Hilos S.A.S.','kind':'FIRM','municipality':'Cali'}]"),
                """
                Razón social\tClase\tCiudad\tEslabones\tConstituida
                Hilos\t\tBello\t\tsí
                Telas\t\t#N/A\tMaquinaria y equipo; Infraestructura
                telas
                Botones\t\t\t\tquizá
                Eafit\tAcademia\t\tInfraestructura
                """,
                null,
                Set.of("constituted"),
                Reading.AUTOMATIC);

        assertThat(values(result, "name")).containsExactly("Hilos S.A.S.", "Telas", "Botones", "Eafit");
        assertThat(values(result, "kind")).startsWith("FIRM", "FIRM", "FIRM");
        assertThat(values(result, "municipality")).containsExactly("Cali", "", "", "");
        assertThat(values(result, "chainLink")).containsExactly("", "MACHINERY", "", "");
        assertThat(values(result, "constituted")).containsExactly("true", "true", "", "");
        assertThat(report(result))
                .contains(
                        "«Bello»",
                        "«#N/A»",
                        "Se tomó el primero",
                        "omitió «telas»",
                        "«quizá»",
                        "descartó: «Infraestructura»");
    }

    @Test
    void aKindIsNoHeadingAndAPersonIsNoOrganisation() {
        assertThat(values(
                        pasted.paste(
                                ACTORS,
                                rows("[{'name':'Uno'}]"),
                                "Empresa",
                                new Anchor(0, "kind"),
                                Set.of(),
                                Reading.AUTOMATIC),
                        "kind"))
                .containsExactly("FIRM");
        assertThat(values(paste(ACTORS, "[]", "Nombre\tApellido\tEmpresa\nInés\tPaz\tMieles"), "name"))
                .containsExactly("Mieles");
        assertThatThrownBy(() -> paste(ACTORS, "[]", "Nombre\tEmpresa\nInés\tMieles"))
                .isInstanceOf(BadInput.class);
    }

    @Test
    void aListTakesUpToTwoHundredRows() {
        String full = IntStream.range(0, 200).mapToObj(it -> "Taller " + it).collect(Collectors.joining("\n"));

        assertThat(paste(SCHEDULE, "[{}]", full).rows()).hasSize(200);
        assertThatThrownBy(() -> paste(SCHEDULE, "[{'activity':'A'}]", full)).isInstanceOf(BadInput.class);
        assertThatThrownBy(() -> paste(SCHEDULE, "[]", " \n\t")).isInstanceOf(BadInput.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-8", "x-UTF-16LE-BOM"})
    void aTextFileMayHaveAnyUsualEncoding(String encoding) {
        byte[] csv = "Aportante;Monto\r\nCámara;1.500,50\r\nTotal;1.500,50\r\n".getBytes(Charset.forName(encoding));

        Result result =
                pasted.importFile(CASH, rows("[]"), new UploadedFile("aportes.csv", csv), Set.of(), Reading.AUTOMATIC);

        assertThat(result.rows()).isEqualTo(rows("[{'contributor':'Cámara','amount':1500.5,'currency':'COP'}]"));
        assertThat(report(result)).contains("«Total»");
    }

    @Test
    void aWorkbookMayHaveACoverAnIndentedTableAndStoredDates() throws IOException {
        Result result = pasted.importFile(
                SCHEDULE, rows("[]"), new UploadedFile("plan.xls", workbook()), Set.of(), Reading.AUTOMATIC);

        assertThat(result.rows()).isEqualTo(rows("[{'activity':'Taller','start':'2027-02-01'}]"));
        assertThat(report(result)).contains("«Portada»");
    }

    @Test
    void damagedInputGivesRowsOrAProblem() throws IOException {
        String text =
                "Aportante\tMonto\tMoneda\tDisponible desde\n\"Cámara\nde comercio\"\tUSD 1.500,5\tUSD\t01/02/2027\n•\tA;b\n";
        byte[] file = workbook();

        for (FormField list : List.of(CASH, ACTORS, PROGRESS)) {
            Mutator.check(it -> it.text(text), it -> paste(list, "[{'name':'Cámara'}]", it));
        }
        Mutator.check(
                it -> it.file(file),
                it -> pasted.importFile(
                        SCHEDULE, rows("[]"), new UploadedFile("plan.xls", it), Set.of(), Reading.AUTOMATIC));
    }

    @Test
    void peoplesOwnHeadingsFindTheirFields() {
        Result commitments = paste(
                list("creation/record-commitments", "commitments"),
                "[]",
                "Entidad\tCompromiso\tTipo de aporte\tValor\tFecha límite\nAndino\tCuota\tDinero\t$ 12.000.000\t31/03/2027");
        Result components = paste(
                list("creation/map-cluster", "components"),
                "[]",
                "Eslabón\tComponente\tLe vende a\nProveedores\tCurtiembres\tCalzado");

        assertThat(commitments.rows().toString())
                .contains(
                        "\"actor\":\"Andino\"",
                        "\"description\":\"Cuota\"",
                        "MONEY",
                        "\"amount\":12000000",
                        "2027-03-31");
        assertThat(values(components, "name")).containsExactly("Curtiembres");
        assertThat(components.source().columns())
                .extracting(PasteSource.Column::key)
                .containsExactly("role", "name", "");
    }

    @Test
    void aColumnWithTheNamesOfTheRowsDecidesWhateverItsHeading() {
        Result result = paste(
                list("operation/plan-year", "actions"),
                "[{'name':'Laboratorio','money':1},{'name':'Misión'}]",
                "Qué haremos\tPresupuesto\nMisión\t45\nLaboratorio\t150");

        assertThat(values(result, "money")).containsExactly("1", "45");
        assertThat(report(result)).contains("No se tomó: «150»");
    }

    @Test
    void namesFillTheRowsThatLackThem() {
        Result result = paste(SCHEDULE, "[{'owner':'Ana'},{'owner':'Luis'}]", "Taller\nFeria\nMisión");

        assertThat(values(result, "activity")).containsExactly("Taller", "Feria", "Misión");
        assertThat(values(result, "owner")).containsExactly("Ana", "Luis", "");
    }

    @Test
    void aFileCanBeReadAgainWithChosenColumnsThatReplaceValues() throws IOException {
        ArrayNode before = rows("[{'activity':'Taller','end':'2027-09-09'}]");
        Result first = pasted.importFile(
                SCHEDULE, before, new UploadedFile("plan.xls", workbook()), Set.of(), Reading.AUTOMATIC);
        List<String> keys = first.source().columns().stream()
                .map(it -> it.key().replace("start", "end"))
                .toList();

        Result again = pasted.importFile(
                SCHEDULE,
                before,
                new UploadedFile("plan.xls", workbook()),
                Set.of(),
                new Reading(keys, true, Answers.NONE));

        assertThat(again.rows()).isEqualTo(rows("[{'activity':'Taller','end':'2027-02-01'}]"));
    }

    private static byte[] workbook() throws IOException {
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            book.createSheet("Portada").createRow(0).createCell(0).setCellValue("Plan del cluster");
            HSSFSheet sheet = book.createSheet("Cronograma");
            Row headings = sheet.createRow(2);
            headings.createCell(1).setCellValue("Actividad");
            headings.createCell(2).setCellValue("Fecha inicial");
            Row row = sheet.createRow(3);
            row.createCell(1).setCellValue("Taller");
            row.createCell(2).setCellValue(LocalDate.of(2027, 2, 1));
            CellStyle date = book.createCellStyle();
            date.setDataFormat((short) 14);
            row.getCell(2).setCellStyle(date);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            book.write(bytes);
            return bytes.toByteArray();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Aportante\\tMonto (millones)\\nAlcaldía\\t4,8                     | scale.B   | MILLIONS   | amount | 4800000
        Aportante\\tMonto (millones)\\nAlcaldía\\t48                      | scale.B   | AS_WRITTEN | amount | 48
        Aportante\\tMonto (mill.)\\nAlcaldía\\t4,8                        | scale.B   | MILLIONS   | amount | 4800000
        Aportante\\tValor (millones)\\nAlcaldía\\t4,8                     | scale.B   | MILLIONS   | amount | 4800000
        Aportante\\tValor en miles\\nAlcaldía\\t48                        | scale.B   | THOUSANDS  | amount | 48000
        Aportante\\tMonto\\tEscala\\nAlcaldía\\t48\\tmiles                  | scale.B   | THOUSANDS  | amount | 48000
        Cifras en pesos\\nAportante\\tMonto (k)\\nBID\\t48                 | scale.B   | THOUSANDS  | currency | COP
        Cifras en dólares\\nAportante\\tMonto\\nBID\\t48                   | currency.B | USD       | currency | USD
        Los dólares van aparte\\nAportante\\tMonto\\nBID\\t48              | currency.B | NONE      | currency | COP
        Cifras en miles\\nAportante\\tMonto\\nAlcaldía\\t900               | scale.B   | THOUSANDS  | amount | 900000
        Aportante\\tDisponible desde\\nAlcaldía\\t3/4/2026                | dateOrder | MDY        | from   | 2026-03-04
        """)
    void noRowIsTakenUntilItsQuestionIsAnswered(String text, String key, String answer, String field, String value) {
        UploadedFile file =
                new UploadedFile("aportes.tsv", text.translateEscapes().getBytes(StandardCharsets.UTF_8));

        for (Function<Reading, Result> source : List.<Function<Reading, Result>>of(
                it -> pasted.paste(CASH, rows("[]"), text.translateEscapes(), null, Set.of(), it), cashFrom(file))) {
            Result open = source.apply(Reading.AUTOMATIC);
            assertThat(open.rows()).isEmpty();
            assertThat(open.source().openQuestions())
                    .extracting(PasteSource.PasteQuestion::key)
                    .containsExactly(key);
            assertThat(values(answered(source, key, answer), field)).containsExactly(value);
        }
    }

    @Test
    void swappedDatesOfAFileAreRestoredOnRequest() {
        TestWorkbook workbook = new TestWorkbook()
                .sheet("Aportes", "Aportante;Disponible desde")
                .row("Aportes", "Alcaldía", LocalDate.of(2026, 5, 3))
                .row("Aportes", "Cámara", "25/03/2026");

        Function<Reading, Result> source = cashFrom(UploadedFile.of(workbook.file()));
        Result open = source.apply(Reading.AUTOMATIC);

        assertThat(open.rows()).isEmpty();
        assertThat(answered(source, "convertedDates.B", "").rows()).isEmpty();
        assertThat(values(answered(source, "convertedDates.B", "SWAPPED"), "from"))
                .containsExactly("2026-03-05", "2026-03-25");
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "LEAVE_OUT, Alcaldía SENA", "ENTRY, Alcaldía Cámara SENA"})
    void aStruckOutRowOfAFileWaitsForAnAnswer(String answer, String contributors) {
        TestWorkbook workbook = new TestWorkbook()
                .sheet("Aportes", "Aportante;Monto")
                .row("Aportes", "Alcaldía", 500)
                .row("Aportes")
                .row("Aportes", "Cámara", new TestWorkbook.StruckOut(700))
                .row("Aportes", "SENA", 900);

        Function<Reading, Result> source = cashFrom(UploadedFile.of(workbook.file()));
        Result open = source.apply(Reading.AUTOMATIC);

        assertThat(open.rows()).isEmpty();
        assertThat(open.source().openQuestions()).singleElement().satisfies(question -> {
            assertThat(question.text()).contains("Cámara", "tachado");
            assertThat(String.join(" ", values(answered(source, question.key(), answer), "contributor")))
                    .isEqualTo(contributors);
        });
    }

    @Test
    void aFileWithoutHeadingsKeepsTheScaleOfItsFootnote() {
        String lines = IntStream.range(0, 25)
                .mapToObj(it -> "Socio " + it + "\tRegalías\t5\n")
                .collect(Collectors.joining());
        byte[] file = (lines + "\nNota: cifras en millones").getBytes(StandardCharsets.UTF_8);

        Function<Reading, Result> source = cashFrom(new UploadedFile("aportes.tsv", file));
        Result open = source.apply(Reading.AUTOMATIC);

        assertThat(open.rows()).isEmpty();
        assertThat(values(answered(source, "scale.C", "MILLIONS"), "amount"))
                .hasSize(25)
                .containsOnly("5000000");
    }

    @Test
    void anEmptyRowOfAFileKeepsItsPlaceAfterAQuestion() {
        ArrayNode before = rows("[{'contributor':'Alcaldía'},{'contributor':'Cámara'},{'contributor':'SENA'}]");
        byte[] file = "Monto (millones)\tMoneda\n5\tCOP\n\n9\tCOP".getBytes(StandardCharsets.UTF_8);
        Reading reading = new Reading(List.of(), false, Answers.NONE.with("scale.A", "MILLIONS"));

        Result result = pasted.importFile(CASH, before, new UploadedFile("aportes.tsv", file), Set.of(), reading);

        assertThat(values(result, "amount")).containsExactly("5000000", "", "9000000");
    }

    @Test
    void aPartOfALabelIsNoChoiceButALabelWithoutItsBracketsIs() {
        FormField commitments = list("creation/record-commitments", "commitments");

        assertThat(values(paste(commitments, "[]", "Actor\tTipo de compromiso\nSENA\tBotella"), "kindOfCommitment"))
                .containsExactly("Botella");
        assertThat(values(paste(CASH, "[]", "Aportante\tMoneda\nSENA\tDólares"), "currency"))
                .containsExactly("USD");
        assertThat(values(paste(ACTORS, "[]", "Taller\tEmpresa\tBello\tMaquinaria"), "chainLink"))
                .containsExactly("MACHINERY");
    }

    @Test
    void theCommunitysNotationRaisesNoQuestion() {
        Result result = paste(CASH, "[]", "Aportante\tMonto\tDisponible desde\nAlcaldía\t850.000\t05/03/2026");

        assertThat(values(result, "amount")).containsExactly("850000");
        assertThat(values(result, "from")).containsExactly("2026-03-05");
    }

    private Function<Reading, Result> cashFrom(UploadedFile file) {
        return it -> pasted.importFile(CASH, rows("[]"), file, Set.of(), it);
    }

    private static Result answered(Function<Reading, Result> source, String key, String answer) {
        return source.apply(new Reading(List.of(), false, Answers.NONE.with(key, answer)));
    }

    private Result paste(FormField list, String rows, String text) {
        return pasted.paste(list, rows(rows), text, null, Set.of(), Reading.AUTOMATIC);
    }

    private static ArrayNode rows(String json) {
        return (ArrayNode) JsonMapper.shared()
                .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .readTree(json.replace('\'', '"'));
    }

    private static List<String> values(Result result, String key) {
        return result.rows()
                .valueStream()
                .map(it -> it.hasNonNull(key) ? it.get(key).asString() : "")
                .toList();
    }

    private static String report(Result result) {
        return String.join("\n", result.messages());
    }

    private static FormField list(String form, String path) {
        try {
            return FormSchema.read(form + ".form", Files.readString(Path.of("forms", form + ".form")))
                    .field(path)
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
