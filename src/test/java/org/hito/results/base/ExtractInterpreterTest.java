package org.hito.results.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.onboarding.TestWorkbook;
import org.hito.platform.problem.ProblemException;
import org.hito.spreadsheet.mapping.Question;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests which questions the user is asked about an uploaded mercantile register extract, and how the answers change the
 * count of firms.
 */
class ExtractInterpreterTest {

    private static final String HEADINGS = "nit;estado;ciiu;camara;ultimo_ano_renovado\n";

    @Test
    void aChambersExportHasItsCheckDigitsAndItsOwnStatuses() {
        ClassPathResource file = new ClassPathResource("spreadsheets/chamber-extract.csv");
        assertThat(TestExtracts.read(file, Map.of(), ExtractInterpreter::questions))
                .extracting(Question::key)
                .containsExactly("status.MA", "status.IA");

        FirmCounter.Count count = TestExtracts.read(
                file,
                Map.of("status.MA", "ACTIVE", "status.IA", "active"),
                it -> it.count(scope(""), Set.of(), TestExtracts.DAY, 4));

        assertThat(count.nits()).containsExactly(5_999_106, 901_555_003, 901_555_004, 1_110_999_888);
        assertThat(count.lapsed()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "NIT;NIT;Estado;CIIU, 900111222;900111333;ACTIVA;3511, columnFor.NIT",
        "NIT propietario;NIT;Estado;CIIU, 900111222;900111333;ACTIVA;3511, columnFor.NIT",
        "NIT;Identificación;Estado;CIIU, 900111222;43111222;ACTIVA;3511, columnFor.NIT",
        "NIT del contador;Estado;CIIU, 900111222;ACTIVA;3511, columnFor.NIT",
        "NIT;Estado;CIIU Rev. 4;CIIU Rev. 5, 900111222;ACTIVA;3511;3512, columnFor.ACTIVITY",
        "NIT;Estado;Estado de la matrícula;CIIU, 900111222;VIGENTE;CANCELADA;3511, columnFor.STATUS",
        "NIT;NIT con DV;Estado;CIIU, 900111222;900.111.222-1;ACTIVA;3511, ''",
        "NIT;DV NIT;Estado;CIIU 1;CIIU 2;ciiu3;Actividad económica, 900111222;1;ACTIVA;3511;4321;4711;Energía, ''",
        "numero_identificacion;Estado;CIIU, 900111222;ACTIVA;3511, ''",
        "NIT;Estado;CIIU, 900111222;NO ASIGNADO;3511, ''",
        "NIT;Estado;CIIU, Total;4 empresas;, ''"
    })
    void onlyTwoPossibleReadingsRaiseAQuestion(String headings, String row, String expected) {
        List<Question> questions = TestExtracts.read(headings + "\n" + row, Map.of(), ExtractInterpreter::questions);

        assertThat(questions.stream().map(Question::key).collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void theAnswerChoosesTheColumnAndItsRevision() {
        String csv = "NIT;NIT;Estado;CIIU Rev. 4 A.C.;CIIU Rev. 5\n900111222;900111333;ACTIVA;3511;4321\n";
        Map<String, String> answers = Map.of("columnFor.NIT", "b", "columnFor.ACTIVITY", "E");

        assertThat(count(csv, Map.of(), "").nits()).containsExactly(900_111_222);
        assertThat(count(csv, answers, "").nits()).containsExactly(900_111_333);
        assertThat(TestExtracts.<Integer>read(csv, answers, it -> it.revision(null)))
                .isEqualTo(5);
        assertThatThrownBy(() -> TestExtracts.read(csv, answers, it -> it.revision(4)))
                .hasMessage("problem.extract-other-revision");
        assertThatThrownBy(() -> count(csv, Map.of("columnFor.NIT", "C"), "")).hasMessage("problem.import-answer");
        assertThatThrownBy(() -> count(csv, Map.of("nit", "B"), "")).hasMessage("problem.extract-answer");
    }

    @Test
    void uncertainCheckDigitsAreAskedAbout() {
        String csv = HEADINGS + "59991068;ACTIVA;3511\n9015550032;ACTIVA;3511\n";

        assertThat(TestExtracts.read(csv, Map.of(), ExtractInterpreter::questions))
                .extracting(Question::key)
                .containsExactly("checkDigit");
        assertThat(count(csv, Map.of("checkDigit", "ABSENT"), "").nits()).containsExactly(59_991_068, 901_555_003);
        assertThat(count(csv, Map.of("checkDigit", "INCLUDED"), "").nits()).containsExactly(5_999_106, 901_555_003);
    }

    @Test
    void amongTooManyStatusesAnUnknownOneRefusesTheFile() {
        String csv = IntStream.range(0, 70)
                .mapToObj(it -> "900111222;ACTIVA desde " + (1950 + it) + ";3511\n")
                .collect(Collectors.joining("", HEADINGS, ""));

        assertThat(count(csv + "Total;70 empresas;\n", Map.of(), "").nits()).containsExactly(900_111_222);
        assertThatThrownBy(() -> count(csv + "900111333;MA;3511\n", Map.of(), ""))
                .isInstanceOfSatisfying(ProblemException.class, it -> {
                    assertThat(it.messageKey()).isEqualTo("problem.extract-statuses");
                    assertThat(it.args()).containsExactly("estado (B)", "MA");
                });
    }

    @Test
    void aFirmThatMovedAwayIsNotCancelled() {
        String csv =
                HEADINGS + "900111222;MATRÍCULA CANCELADA POR TRASLADO DE DOMICILIO;3511\n900111333;CANCELADA;3511\n";

        FirmCounter.Count count = count(csv, Map.of(), "");

        assertThat(count.nits()).isEmpty();
        assertThat(count.cancelled()).containsExactly(900_111_333);
    }

    @ParameterizedTest
    @CsvSource({"2026-03-31, 1", "2026-04-01, 2"})
    void renewalIsDueByTheEndOfMarch(LocalDate day, int lapsed) {
        String csv = HEADINGS + """
                900111222;ACTIVA;3511;;2025
                900111333;ACTIVA;3511;;2024
                900111444;ACTIVA;3511;;2.026
                900111444;ACTIVA;3511;;2019
                900111555;ACTIVA;3511;;0
                """;

        FirmCounter.Count count = TestExtracts.read(csv, Map.of(), it -> it.count(scope(""), Set.of(), day, 4));

        assertThat(count.nits()).hasSize(4);
        assertThat(count.lapsed()).hasSize(lapsed);
    }

    @ParameterizedTest
    @CsvSource({
        "Cámara de Comercio de Medellín para Antioquia, MEDELLIN PARA ANTIOQUIA",
        "Medellín para Antioquia, MEDELLIN",
        "Cámara de Comercio del Aburrá Sur, ABURRA SUR",
        "Cali, Cámara de Comercio de Cali",
        "Cámara de Comercio de La Guajira, LA GUAJIRA"
    })
    void aChamberIsFoundByItsShortOrItsFullName(String typed, String written) {
        String csv = HEADINGS + "900111222;ACTIVA;3511;" + written + "\n900111333;ACTIVA;3511;BOGOTA\n";

        assertThat(count(csv, Map.of(), typed).nits()).containsExactly(900_111_222);
    }

    private static FirmCounter.Count count(String csv, Map<String, String> answers, String chambers) {
        return TestExtracts.read(
                csv, answers, it -> it.count(scope(chambers), Set.of(900_111_222L, 900_111_333L), TestExtracts.DAY, 4));
    }

    private static ClusterScope scope(String chambers) {
        return new ClusterScope(new UUID(0, 0), "351, 4321", chambers);
    }

    @Test
    void twoSheetsWithTheSameColumnsAreRejected() {
        TestWorkbook workbook = new TestWorkbook();
        Stream.of("2025", "2026")
                .forEach(it -> workbook.sheet(it, "NIT;Estado;CIIU").row(it, 900111222, "ACTIVA", 3511));

        assertThatThrownBy(() -> TestExtracts.read(
                        new ByteArrayResource(workbook.file().getBytes()), Map.of(), ExtractInterpreter::questions))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.messageKey()).isEqualTo("problem.sheet-several-tables"));
    }
}
