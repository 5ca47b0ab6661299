package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.testing.Api;
import tools.jackson.databind.JsonNode;

/**
 * Test data for the workbook import: a fictitious cluster with six years of history, 80 firms, ten indicators, five
 * funders and three running projects. It also knows the expected financial totals.
 */
public final class SixYearCluster {

    public static final List<String> PROJECTS =
            List.of("Marca de origen", "Compra conjunta de empaques", "Laboratorio de catación");

    private static final int YEARS = 6;
    private static final long MILLION = 1_000_000;

    private record Books(long received, long spent) {

        Books plus(Books other) {
            return new Books(received + other.received, spent + other.spent);
        }
    }

    private final LocalDate today;
    private final String mark;
    private final List<String> funders;
    private final TestWorkbook workbook = new TestWorkbook();
    private final Map<List<Object>, Books> books = new HashMap<>();

    /** @param mark a word that makes its names unique */
    public SixYearCluster(LocalDate today, String mark, String municipality) {
        this.today = today;
        this.mark = mark;
        this.funders = Stream.of("Gobernación", "Alcaldía", "Cámara", "Fundación", "Universidad")
                .map(it -> it + " " + mark)
                .toList();
        workbook.operatingSince(first() - 1, "Cafés especiales " + mark, municipality);
        addActors(municipality);
        addIndicators();
        addPlans();
        addProjects();
        addMoney();
    }

    public TestWorkbook workbook() {
        return workbook;
    }

    private int first() {
        return today.getYear() - YEARS;
    }

    /** The six years that have ended. */
    private IntStream years() {
        return IntStream.range(first(), today.getYear());
    }

    private void addActors(String municipality) {
        workbook.sheet("Actores", "Nombre;Tipo;Eslabón de la cadena;Tamaño;Constituida;Municipio");
        for (int i = 1; i <= 80; i++) {
            workbook.row("Actores", "Finca " + mark + " " + i, "Empresa", "FINAL_GOODS", "SMALL", "Sí", municipality);
        }
        funders.forEach(it -> workbook.row("Actores", it, "SUPPORT_MIXED", "", "", "", municipality));
    }

    private void addIndicators() {
        workbook.sheet(
                        "Indicadores",
                        "Indicador;Unidad;Sentido;Periodicidad;Área;Qué evalúa;Nivel;Línea base;Fecha línea base")
                .sheet("Metas", "Indicador;Año;Meta")
                .sheet("Mediciones", "Indicador;Fecha;Valor");
        for (int i = 1; i <= 10; i++) {
            String name = "Indicador " + i;
            workbook.row(
                            "Indicadores",
                            name,
                            "sacos",
                            "Aumentar",
                            "Anual",
                            "Exportaciones",
                            "El cluster",
                            "Final",
                            100,
                            LocalDate.of(first(), 1, 1))
                    .row("Metas", name, LocalDate.of(today.getYear() + 1, 12, 31), 170)
                    .row("Mediciones", name, LocalDate.of(first() - 1, 12, 31), 95);
            years().forEach(year ->
                    workbook.row("Mediciones", name, LocalDate.of(year, 12, 31), 110 + 10 * (year - first())));
        }
    }

    private void addPlans() {
        workbook.sheet(
                "Planes anuales",
                "Vigencia;Fecha de aprobación;Aprobado por;Eje;Actividad;Responsable;Inicio;Fin;Presupuesto;Estado;Avance (%)");
        for (int year = first(); year <= today.getYear(); year++) {
            boolean past = year < today.getYear();
            LocalDate start = LocalDate.of(year, 1, 1);
            workbook.row(
                            "Planes anuales",
                            year,
                            start.minusDays(20),
                            "Junta directiva",
                            "Innovación",
                            "Rueda de negocios " + year,
                            "Ana Ruiz",
                            start,
                            start,
                            20 * MILLION,
                            "Cumplida",
                            "")
                    .row(
                            "Planes anuales",
                            year,
                            "",
                            "",
                            "Redes y cooperación",
                            "Misión comercial " + year,
                            "Luis Mejía",
                            start,
                            LocalDate.of(year, 12, 31),
                            30 * MILLION,
                            past ? "Terminada" : "En curso",
                            past ? "" : "60 %");
        }
    }

    private void addProjects() {
        LocalDate start = LocalDate.of(today.getYear() - 2, 2, 1);
        LocalDate end = today.plusYears(1);
        workbook.sheet(
                        "Proyectos",
                        "Proyecto;Etapa;Tipo;Intervención;Inicio;Fin;Presupuesto;Desembolsado;Fecha de aprobación;Aprobado por;Acta")
                .row(
                        "Proyectos",
                        PROJECTS.get(0),
                        "En ejecución",
                        "Red de empresas",
                        "Una a una",
                        start,
                        end,
                        300 * MILLION,
                        120 * MILLION,
                        start,
                        "Junta directiva",
                        "Acta 41")
                .row(
                        "Proyectos",
                        PROJECTS.get(1),
                        "Formulación",
                        "Red de empresas",
                        "Una a una",
                        start,
                        end,
                        80 * MILLION,
                        5 * MILLION,
                        start,
                        "Junta directiva",
                        "")
                .row(
                        "Proyectos",
                        PROJECTS.get(2),
                        "En cierre",
                        "Red de empresas",
                        "Una a una",
                        start,
                        end,
                        50 * MILLION,
                        50 * MILLION,
                        start,
                        "Junta directiva",
                        "")
                .row(
                        "Proyectos",
                        "Feria anterior",
                        "Terminado",
                        "Red de empresas",
                        "Una a una",
                        start,
                        "",
                        9 * MILLION,
                        9 * MILLION,
                        start.plusMonths(6),
                        "Junta directiva",
                        "");
    }

    private void addMoney() {
        workbook.sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Vencimiento;Propósito;Proyecto")
                .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Propósito;Proyecto;Concepto;Pagado a");
        for (int i = 0; i < funders.size(); i++) {
            for (int year = first(); year < today.getYear(); year++) {
                addPledge(
                        funders.get(i),
                        year,
                        "Operación " + year,
                        "",
                        (10 + i) * MILLION + year,
                        (8 + i) * MILLION + 17);
            }
        }
        addPledge(funders.get(0), today.getYear() - 2, "Marca", PROJECTS.get(0), 100 * MILLION, 70 * MILLION);
        addPledge(funders.get(1), today.getYear() - 2, "Feria", "Feria anterior", 9 * MILLION, 9 * MILLION);
        // The project has one funder, who therefore bears all of this shared expense.
        workbook.row(
                "Movimientos",
                LocalDate.of(today.getYear() - 1, 5, 20),
                "Gasto",
                6 * MILLION,
                "",
                "",
                PROJECTS.get(0),
                "Diseño",
                "Estudio Gráfico");
        books.merge(List.of(funders.get(0), today.getYear() - 1), new Books(0, 6 * MILLION), Books::plus);
    }

    private void addPledge(String funder, int year, String purpose, String project, long amount, long spent) {
        workbook.row(
                        "Aportes",
                        funder,
                        "Público regional",
                        amount,
                        LocalDate.of(year, 2, 10),
                        LocalDate.of(year, 3, 31),
                        purpose,
                        project)
                .row("Movimientos", LocalDate.of(year, 3, 15), "Ingreso", amount, funder, purpose, project, "Giro", "")
                .row(
                        "Movimientos",
                        LocalDate.of(year, 6, 20),
                        "Gasto",
                        spent,
                        funder,
                        purpose,
                        project,
                        "Honorarios",
                        "Consultora Andina");
        books.merge(List.of(funder, year), new Books(amount, spent), Books::plus);
    }

    /** Imports the workbook, and compares the preview, the totals and every funder's statement of every year with the books. */
    public JsonNode importAndCompare(Api api, UUID director) {
        JsonNode preview = workbook.upload(api, director, "");
        assertThat(preview.path("faults")).isEmpty();
        assertThat(preview.path("warnings").findValuesAsString("code")).containsOnly("BEFORE_BASELINE");
        assertThat(preview.at("/totals/status/overall").asString())
                .as(preview.at("/totals/status").toString())
                .isEqualTo("ON_TRACK");
        assertThat(preview.at("/totals/years"))
                .hasSize(YEARS)
                .allSatisfy(it -> assertThat(new Books(
                                it.path("received").asLong(), it.path("spent").asLong()))
                        .isEqualTo(total(it.path("year").asInt())));

        JsonNode imported = TestWorkbook.confirm(api, 201, director, preview);
        String path = "/api/initiatives/" + imported.path("initiative").asString();
        JsonNode status = api.get(director, path + "/status");
        assertThat(status.path("overall")).isEqualTo(preview.at("/totals/status/overall"));
        assertThat(status.path("money")).isEqualTo(preview.at("/totals/status/money"));
        for (String funder : funders) {
            String id = api.get(director, "/api/actors?q=" + funder)
                    .at("/items/0/id")
                    .asString();
            years().forEach(year -> {
                JsonNode totals = api.get(
                                director,
                                "/api/actors/%s/statement?from=%d-01-01&to=%d-12-31".formatted(id, year, year))
                        .at("/totals/0");
                assertThat(new Books(
                                totals.path("received").asLong(),
                                totals.path("spent").asLong()
                                        + totals.path("spentByProjects").asLong()))
                        .as("%s in %d: %s", funder, year, totals)
                        .isEqualTo(books.get(List.of(funder, year)));
            });
        }
        return imported;
    }

    private Books total(int year) {
        return funders.stream()
                .map(it -> books.get(List.<Object>of(it, year)))
                .reduce(Books::plus)
                .orElseThrow();
    }
}
