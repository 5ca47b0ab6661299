package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import org.hito.testing.TestClock;
import tools.jackson.databind.JsonNode;

/** Fills the ledger of the demonstration's operating initiative through accounting files, one for each of several new funders. */
public final class ImportedLedgers {
    private static final String DIRECTOR = "director";
    private static final int FUNDERS = 10;
    private static final int DAYS = 700;
    private static final int ROWS_PER_RECEIPT = 10;
    private static final long RECEIPT = 10_000_000;

    private final ApiClient client;
    private final LocalDate firstDay = TestClock.today().minusDays(DAYS);

    /** @param port the port of an application in another process */
    public ImportedLedgers(int port) {
        this.client = new ApiClient(port);
    }

    public void add(int entries) {
        String initiative = client.get(DIRECTOR, "/api/initiatives?status=OPERATING")
                .must(200)
                .body()
                .at("/items/0/id")
                .asString();
        String imports = "/api/initiatives/" + initiative + "/movements/imports";
        int rows = entries / FUNDERS;
        for (int number = 0; number < FUNDERS; number++) {
            String funder = "Fondo Regional " + (char) ('A' + number);
            pledge(initiative, funder, (rows / ROWS_PER_RECEIPT + 1) * RECEIPT);
            JsonNode preview = client.uploadFile(DIRECTOR, imports, "auxiliar.csv", file(funder, number * rows, rows))
                    .must(201)
                    .body();
            JsonNode result = client.post(
                            DIRECTOR,
                            imports + "/" + preview.path("id").asString() + "/confirm",
                            Map.of("digest", preview.path("digest").asString()))
                    .must(200)
                    .body();
            assertThat(result.path("added").asInt())
                    .as("rows added; refused: %s", preview.findValuesAsString("problem"))
                    .isEqualTo(rows);
        }
    }

    private void pledge(String initiative, String funder, long amount) {
        Map<String, Object> data = Map.of(
                "initiative",
                initiative,
                "project",
                "INITIATIVE",
                "contributor",
                funder,
                "source",
                "LOCAL",
                "form",
                "CASH",
                "amount",
                amount,
                "currency",
                "COP",
                "due",
                TestClock.today().plusMonths(1),
                "pledgedOn",
                firstDay,
                "purpose",
                "Operación");
        client.post(DIRECTOR, "/api/contributions", Map.of("data", data)).must(201);
    }

    private byte[] file(String funder, int firstInvoice, int rows) {
        StringBuilder csv = new StringBuilder("Fecha;Aportante;Tipo;Valor;Concepto;Pagado a;Factura\n");
        for (int row = 0; row < rows; row++) {
            int invoice = firstInvoice + row;
            String entry = row % ROWS_PER_RECEIPT == 0
                    ? "Ingreso;%d;Giro %d;;".formatted(RECEIPT, invoice)
                    : "Gasto;%d;Logística del taller %d;Proveedor %d;FE-%d"
                            .formatted(500_000 + 100 * invoice, invoice, invoice % 60, invoice);
            csv.append("%s;%s;%s\n".formatted(firstDay.plusDays((long) row * DAYS / rows), funder, entry));
        }
        return csv.toString().getBytes(StandardCharsets.UTF_8);
    }
}
