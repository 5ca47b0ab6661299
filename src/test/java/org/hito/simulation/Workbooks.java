package org.hito.simulation;

import java.time.LocalDate;
import java.util.List;
import org.hito.onboarding.TestWorkbook;
import org.springframework.mock.web.MockMultipartFile;

/** Generates the workbook with which a running initiative is brought in. Its projects are at any stage. */
final class Workbooks {

    private static final List<String> STAGES =
            List.of("Idea", "Revisión", "Formulación", "Ejecución", "Cierre", "Finalizado");
    private static final long MILLION = 1_000_000;

    private final Chamber chamber;
    private final LocalDate today;
    private final TestWorkbook workbook = new TestWorkbook()
            .sheet(
                    "Proyectos",
                    "Proyecto;Etapa;Tipo;Intervención;Inicio;Fin;Presupuesto;Desembolsado;Fecha de aprobación;Aprobado por")
            .sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Propósito del aporte;Proyecto")
            .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Propósito del aporte;Proyecto;Concepto;Pagado a");

    private Workbooks(Chamber chamber) {
        this.chamber = chamber;
        this.today = chamber.today();
    }

    static MockMultipartFile newInitiative(Chamber chamber) {
        Workbooks generator = new Workbooks(chamber);
        generator.addInitiative();
        return generator.withProjectsAndMoney();
    }

    /** More projects and money for an initiative that Hito has. */
    static MockMultipartFile addition(Chamber chamber) {
        return new Workbooks(chamber).withProjectsAndMoney();
    }

    private void addInitiative() {
        int year = today.getYear();
        workbook.operatingSince(year - 2, chamber.unique("Clúster del café"), "Manizales")
                .sheet(
                        "Actores",
                        "Nombre de la organización;Tipo de actor;Eslabón de la cadena;Tamaño;Está legalmente constituida;Municipio");
        Answers.FIRMS.forEach(it ->
                workbook.row("Actores", it, "Empresa", "Productos o servicios finales", "Mediana", "sí", "Manizales"));
        workbook.row("Actores", Answers.FUNDERS.get(0), "Entidad pública regional", "", "", "", "Manizales");
        if (chamber.chance(50)) {
            int planned = today.getDayOfYear() > 1 && chamber.chance(60) ? year : year - 1;
            LocalDate start = LocalDate.of(planned, 1, 1);
            workbook.sheet("Planes", "Año;Fecha de aprobación;Aprobado por;Eje;Acción;Responsable;Inicio;Fin")
                    .row(
                            "Planes",
                            planned,
                            start,
                            "Junta",
                            "Innovación",
                            "Abrir el laboratorio",
                            "Ana Prueba",
                            start,
                            start.plusMonths(10));
        }
        if (chamber.chance(50)) {
            workbook.sheet(
                            "Indicadores",
                            "Indicador;Unidad;Sentido;Periodicidad;Área;Qué evalúa;Nivel;Línea base;Fecha línea base;Meta;Fecha meta")
                    .row(
                            "Indicadores",
                            "Empresas certificadas",
                            "empresas",
                            "Aumentar",
                            "Anual",
                            "Innovación",
                            "El cluster",
                            "Intermedio",
                            10,
                            today.minusYears(1),
                            40,
                            today.plusYears(3));
        }
    }

    private MockMultipartFile withProjectsAndMoney() {
        addPledge(chamber.pick(Answers.FUNDERS), "", true);
        for (int left = chamber.between(1, 3); left > 0; left--) {
            addProject(chamber.random.nextInt(STAGES.size()));
        }
        return workbook.file();
    }

    private void addProject(int stage) {
        String name = chamber.unique("Laboratorio de diseño");
        LocalDate start = today.minusDays(chamber.between(400, 500));
        boolean decided = stage > 0;
        long released = decided && (stage > 2 || chamber.chance(50)) ? MILLION * chamber.between(5, 9) : 0;
        workbook.row(
                "Proyectos",
                name,
                STAGES.get(stage),
                "Red de empresas",
                "Por grupos asociativos",
                start,
                today.plusDays(chamber.between(-30, 200)),
                MILLION * chamber.between(10, 40),
                decided ? released : "",
                decided ? start.plusDays(chamber.between(0, 20)) : "",
                decided ? "Comité técnico" : "");
        if (chamber.chance(70)) {
            addPledge(chamber.pick(Answers.FIRMS), name, released > 0);
        }
        if (chamber.chance(40)) {
            addPledge(chamber.pick(Answers.FUNDERS), name, released > 0);
        }
    }

    private void addPledge(String contributor, String project, boolean maySpend) {
        String purpose = chamber.unique("Convenio");
        LocalDate pledged = today.minusDays(chamber.between(300, 390));
        workbook.row("Aportes", contributor, "Privado", MILLION * chamber.between(10, 40), pledged, purpose, project);
        if (chamber.chance(60)) {
            workbook.row(
                    "Movimientos",
                    pledged.plusDays(10),
                    "Ingreso",
                    5 * MILLION,
                    contributor,
                    purpose,
                    project,
                    chamber.unique("Anticipo"),
                    "");
            if (maySpend) {
                workbook.row(
                        "Movimientos",
                        pledged.plusDays(40),
                        "Gasto",
                        MILLION,
                        contributor,
                        purpose,
                        project,
                        chamber.unique("Estudio"),
                        "Estudios Beta");
            }
        }
    }
}
