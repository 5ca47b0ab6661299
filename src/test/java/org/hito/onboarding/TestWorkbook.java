package org.hito.onboarding;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Builds an XLSX workbook, whose numbers and dates are stored as Excel stores them, and uploads it. */
public final class TestWorkbook {

    /** A number with an Excel format. */
    public record Formatted(Number number, String format) {}

    public record StruckOut(Number number) {}

    private final Map<String, List<List<Object>>> sheets = new LinkedHashMap<>();

    /** @param headings separated by semicolons */
    public TestWorkbook sheet(String name, String headings) {
        sheets.put(name, new ArrayList<>(List.of(List.<Object>of((Object[]) headings.split(";")))));
        return this;
    }

    /** An empty text leaves its cell empty. */
    public TestWorkbook row(String sheet, Object... cells) {
        sheets.get(sheet).add(List.of(cells));
        return this;
    }

    /** The sheets that bring in an initiative whose last milestone was passed at the start of this year. */
    public TestWorkbook operatingSince(int year, String name, String municipality) {
        LocalDate start = LocalDate.of(year, 1, 2);
        return sheet(
                        "Iniciativa",
                        "phase;name;opportunity;economicActivity;activityName;scope;territory;objectives;decidedM1;decidedByM1;decidedM2;decidedByM2;"
                                + "decidedM3;decidedByM3;launchedOn;decidedM4;decidedByM4")
                .row(
                        "Iniciativa",
                        "OPERATING",
                        name,
                        "Crece la compra de café especial.",
                        "0123",
                        "Cultivo de café",
                        "REGIONAL",
                        "La región",
                        "LOCAL_VALUE",
                        start.minusMonths(12),
                        "Junta",
                        start.minusMonths(9),
                        "Junta",
                        start.minusMonths(6),
                        "Junta",
                        start.minusMonths(3),
                        start,
                        "Junta")
                .sheet("Municipios", "Municipio;Departamento")
                .row("Municipios", municipality, "Caldas");
    }

    public MockMultipartFile file() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Hito", "1.0")) {
            sheets.forEach((name, rows) -> write(workbook.newWorksheet(name), rows));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MockMultipartFile("file", "cluster.xlsx", null, bytes.toByteArray());
    }

    private static void write(Worksheet sheet, List<List<Object>> rows) {
        for (int row = 0; row < rows.size(); row++) {
            for (int column = 0; column < rows.get(row).size(); column++) {
                Object cell = rows.get(row).get(column);
                if (cell instanceof Number number) {
                    sheet.value(row, column, number);
                } else if (cell instanceof Formatted shown) {
                    sheet.value(row, column, shown.number());
                    sheet.style(row, column).format(shown.format()).set();
                } else if (cell instanceof StruckOut struck) {
                    sheet.value(row, column, struck.number());
                    sheet.style(row, column).strikethrough().set();
                } else if (cell instanceof LocalDate day) {
                    sheet.value(row, column, day);
                    sheet.style(row, column).format("dd/mm/yyyy").set();
                } else if (!cell.equals("")) {
                    sheet.value(row, column, cell.toString());
                }
            }
        }
    }

    /** Returns the preview. */
    public JsonNode upload(Api api, UUID director, String query) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        api.mvc(),
                        201,
                        multipart("/api/workbook-imports" + query)
                                .file(file())
                                .with(api.as().person(director))));
    }

    public static JsonNode confirm(Api api, int status, UUID director, JsonNode preview) {
        return api.call(
                status,
                director,
                "POST /api/workbook-imports/" + preview.path("id").asString() + "/confirm",
                null);
    }
}
