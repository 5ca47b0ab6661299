package org.hito.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.delete;
import static org.hito.simulation.Operation.post;

import java.util.List;
import java.util.Map;
import org.springframework.mock.web.MockMultipartFile;

/** What people do with files: workbooks, accounting files and lists of firms. */
final class ImportOperations {

    private static final String ONE = "/initiatives/{initiative}";

    static final Operation MOVE_IN = post("/workbook-imports")
            .by(Who.ANY_DIRECTOR)
            .when(InitiativeOperations::hasRoom)
            .with(it -> Workbooks.newInitiative(it.chamber))
            .then(post("/workbook-imports/{last/id}/confirm"))
            .creates("import");

    static final List<Operation> IMPORTS = List.of(
            MOVE_IN,
            post("/workbook-imports?initiative={initiative}")
                    .by(Who.DIRECTOR)
                    .where("initiative", is("/status", "OPERATING"))
                    .when(it -> it.chamber
                                    .all(it.fill("/projects?initiative={initiative}"))
                                    .size()
                            < 6)
                    .with(it -> Workbooks.addition(it.chamber))
                    .then(post("/workbook-imports/{last/id}/confirm"))
                    .creates("import"),
            post(ONE + "/movements/imports")
                    .where("contribution", it -> !it.hasNonNull("inKind"))
                    .when(it -> it.subject("contribution").isObject())
                    .with(ImportOperations::ledger)
                    .then(post(ONE + "/movements/imports/{last/id}/confirm")
                            .with(it -> Map.of("digest", it.fill("{last/digest}"))))
                    .creates("import")
                    .weight(2),
            firms().then(post("/actor-imports/{last/id}/confirm").with(it -> Map.of()))
                    .creates("import"),
            firms().then(post("/actor-imports/{last/id}/enrolment")
                            .with(it -> Map.of(
                                    "initiative",
                                    it.id("initiative"),
                                    "chainLink",
                                    "RAW_MATERIAL",
                                    "municipality",
                                    "Manizales",
                                    "constituted",
                                    true))
                            .then(post("/actor-imports/{last/id}/confirm").with(it -> Map.of())))
                    .creates("import"),
            firms().then(post("/actor-imports/{last/id}/corrections")
                    .with(it -> Map.of("take", List.of(Map.of("line", 2, "columns", List.of("NAME", "SIZE")))))),
            firms().then(delete("/actor-imports/{last/id}")),
            post(ONE + "/measurements/file").with(it -> csv(measurement(it))),
            post(ONE + "/measurements/preview")
                    .with(it -> Map.of("text", measurement(it)))
                    .then(post(ONE + "/measurements").with(it -> Map.of("text", measurement(it)))),
            post(ONE + "/measurements/right").with(it -> Map.of("text", measurement(it))),
            post("/encounters/{encounter}/attendance-imports")
                    .with(it -> csv("Empresa\n" + it.chamber.pick(Answers.FIRMS)))
                    .then(post("/attendance-imports/{last/id}/confirm")));

    private ImportOperations() {}

    private static Operation firms() {
        return post("/actor-imports")
                .by(Who.DIRECTOR)
                .with(it -> csv("Nombre;NIT;Tipo de actor;Tamaño;Municipio\n%s;%s;Empresa;%s;Manizales"
                        .formatted(
                                it.chamber.unique("Confecciones"),
                                901_000_000 + it.chamber.between(1, 4),
                                it.chamber.oneOf("Mediana", "Pequeña"))));
    }

    private static MockMultipartFile ledger(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        String pledge = attempt.fill("{contribution/organisation/name};{contribution/purpose};{contribution/currency}");
        return csv("Fecha;Tipo;Valor;Aportante;Propósito del aporte;Moneda;Concepto;Pagado a\n"
                + "%s;Ingreso;%d;%s;%s;\n"
                        .formatted(
                                chamber.today(), 100_000 * chamber.between(5, 20), pledge, chamber.unique("Desembolso"))
                + "%s;Gasto;%d;%s;%s;Litografía Central\n"
                        .formatted(
                                chamber.today(), 100_000 * chamber.between(1, 6), pledge, chamber.unique("Pendones")));
    }

    private static String measurement(Attempt attempt) {
        return "Indicador;Fecha;Valor\n%s;%s;%d"
                .formatted(attempt.fill("{indicator/name}"), attempt.chamber.today(), attempt.chamber.between(1, 60));
    }

    private static MockMultipartFile csv(String text) {
        return new MockMultipartFile("file", "datos.csv", null, text.getBytes(UTF_8));
    }
}
