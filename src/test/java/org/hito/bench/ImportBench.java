package org.hito.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/**
 * Compares the preview of a usual workbook with that of one ten times as long, for each importer. Run it with {@code mvn -Pbench
 * verify -Dit.test=ImportBench}; it writes {@code target/bench-import.md}.
 */
@HitoTest
class ImportBench {

    private static final int FACTOR = 10;

    /** Proportional growth, with a fifth more for noise. */
    private static final Row.Aim LINEAR = Row.Aim.atMost(12);

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private final Table table = new Table(Path.of("target", "bench-import.md"));

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    /** @param accepted the JSON path to the number of accepted rows */
    private record Endpoint(String path, RequestPostProcessor user, int status, String accepted) {}

    private record Sample(String sheet, int usualRows, String headings, IntFunction<String> row) {}

    @Test
    @Timeout(15 * 60)
    void timeAndMemoryGrowInProportion() throws Exception {
        CreationFixture.Stage stage = fixture.registered();
        RequestPostProcessor director = as.person(stage.director());
        defineIndicator(stage.initiative(), director);

        compare(
                "organisations",
                new Endpoint("/api/actor-imports", director, 201, "$.good"),
                new Sample("Actores", 1_000, "Nombre;Tipo;Empleados", i -> name(i) + ";Empresa;" + i));
        compare(
                "people",
                new Endpoint("/api/invitation-lists", as.person("admin"), 201, "$.ready.length()"),
                new Sample("Personas", 200, "Nombre;Correo", i -> name(i) + ";persona" + i + "@example.org"));
        compare(
                "measurements",
                new Endpoint(
                        "/api/initiatives/" + stage.initiative() + "/measurements/file",
                        director,
                        200,
                        "$.lines.length()"),
                new Sample(
                        "Serie",
                        200,
                        "Indicador;Fecha;Valor",
                        i -> "Ventas;" + LocalDate.ofEpochDay(16_000L + i) + ";" + (1_000 + i) + ",5"));
        compare(
                "actors of an initiative",
                new Endpoint("/api/workbook-imports", director, 201, "$.data.actors.length()"),
                new Sample("Actores", 20, "Nombre;Tipo", i -> name(i) + ";Empresa"));

        assertThat(table.missed()).isEmpty();
    }

    private void compare(String name, Endpoint endpoint, Sample sample) throws Exception {
        int rows = sample.usualRows();
        Runnable usual = upload(endpoint, sample, rows);
        Runnable large = upload(endpoint, sample, FACTOR * rows);
        String title = "%d / %d %s: ".formatted(FACTOR * rows, rows, name);
        measure(title + "time", large, usual, System::nanoTime, Row::millis);
        measure(
                title + "allocated memory",
                large,
                usual,
                THREADS::getCurrentThreadAllocatedBytes,
                bytes -> String.format(Locale.ROOT, "%.0f MB", bytes / 1e6));
    }

    private void measure(String name, Runnable large, Runnable usual, LongSupplier meter, DoubleFunction<String> unit)
            throws Exception {
        double[] medians =
                Turns.medians(2, 7, List.of(metered(large, meter), metered(usual, meter), metered(usual, meter)));
        table.add(Row.of(name, medians[0], medians[1], unit, LINEAR, medians[2] / medians[1]));
    }

    private static Turns.Work metered(Runnable work, LongSupplier meter) {
        return () -> {
            long before = meter.getAsLong();
            work.run();
            return (double) (meter.getAsLong() - before);
        };
    }

    private Runnable upload(Endpoint endpoint, Sample sample, int rows) throws IOException {
        MockMultipartFile file = new MockMultipartFile("file", "sample.xlsx", null, workbook(sample, rows));
        return () -> {
            String preview = Answer.of(
                    mvc,
                    endpoint.status(),
                    multipart(endpoint.path()).file(file).with(endpoint.user()));
            assertThat(JsonPath.<Integer>read(preview, endpoint.accepted())).isEqualTo(rows);
        };
    }

    private static byte[] workbook(Sample sample, int rows) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(out, "bench", "1.0")) {
            Worksheet sheet = workbook.newWorksheet(sample.sheet());
            for (int row = 0; row <= rows; row++) {
                String[] cells = (row == 0 ? sample.headings() : sample.row().apply(row)).split(";", -1);
                for (int column = 0; column < cells.length; column++) {
                    sheet.value(row, column, cells[column]);
                }
            }
        }
        return out.toByteArray();
    }

    /** Names that do not resemble each other. */
    private static String name(int row) {
        return UUID.nameUUIDFromBytes(Integer.toString(row).getBytes(UTF_8))
                .toString()
                .replace('-', ' ');
    }

    private void defineIndicator(UUID initiative, RequestPostProcessor director) {
        String form = Answer.of(
                mvc,
                200,
                get("/api/forms/define-indicator?initiative=" + initiative).with(director));
        Answer.of(
                mvc, 201, post("/api/initiatives/" + initiative + "/indicators").with(director), """
                {"data":{"subject":"CLUSTER","name":"Ventas","unit":"unidades","direction":"UP","area":"SALES",
                 "level":"FINAL","source":"Encuesta","responsible":"%s","frequency":"YEARLY","known":"NO",
                 "targets":[{"value":9000,"by":"2199-01-01"}]}}
                """.formatted(
                                JsonPath.<String>read(form, "$.data.responsible")));
    }
}
