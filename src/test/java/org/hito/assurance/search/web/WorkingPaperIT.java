package org.hito.assurance.search.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Row.MissingCellPolicy;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@DemoTest
@AtDepth(Depth.CI)
class WorkingPaperIT {

    private static final Pattern ID = Pattern.compile("<code class=\"row-note hash\">([^<]+)</code>");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @ValueSource(strings = {"decisions", "gates", "expenses"})
    void hasTheRowsOfThePageAndDrawsThemAgain(String subject) throws IOException {
        String sample = "/audit/sample?size=100&from=2000-01-01&seed=a%C3%B1o%20%261&of=" + subject;
        String page = page(sample);
        assertThat(page).contains("export=xlsx");

        try (XSSFWorkbook file = new XSSFWorkbook(new ByteArrayInputStream(open(sample + "&export=xlsx")))) {
            Sheet paper = file.getSheetAt(0);
            assertThat(texts(paper, "Identificador")).isNotEmpty().isEqualTo(ids(page));
            assertThat(texts(paper, "Conclusión")).containsOnly("");
            assertThat(texts(paper, subject.equals("expenses") ? "Registrado por" : "Decidió"))
                    .doesNotContain("");
            assertThat(cells(paper, subject.equals("expenses") ? "Ejecutado (COP)" : "Autorizado (COP)"))
                    .anyMatch(it -> it.getCellType() == CellType.NUMERIC);
            String first = link(paper);
            assertThat(first).startsWith("http://");
            assertThat(page).contains("href=\"" + URI.create(first).getPath() + "\"");
            assertThat(texts(file.getSheetAt(1), "Semilla del sorteo")).containsExactly("año &1");
            assertThat(ids(page(link(file.getSheetAt(1))))).isEqualTo(ids(page));
        }
        Answer.of(mvc, 403, get(URI.create(sample + "&export=xlsx")).with(as.visitor("director")));
    }

    private static String link(Sheet sheet) {
        return cells(sheet, "Enlace").getFirst().getHyperlink().getAddress();
    }

    private static List<String> texts(Sheet sheet, String heading) {
        return cells(sheet, heading).stream().map(Cell::getStringCellValue).toList();
    }

    private static List<Cell> cells(Sheet sheet, String heading) {
        int column = IntStream.range(0, sheet.getRow(0).getLastCellNum())
                .filter(it -> sheet.getRow(0).getCell(it).getStringCellValue().equals(heading))
                .findFirst()
                .orElseThrow();
        return IntStream.rangeClosed(1, sheet.getLastRowNum())
                .mapToObj(it -> sheet.getRow(it).getCell(column, MissingCellPolicy.CREATE_NULL_AS_BLANK))
                .toList();
    }

    private static List<String> ids(String page) {
        return ID.matcher(page).results().map(it -> it.group(1)).toList();
    }

    private String page(String url) {
        return new String(open(url), StandardCharsets.UTF_8);
    }

    private byte[] open(String url) {
        return Answer.bytes(
                mvc, 200, get(URI.create(url)).header("Accept-Language", "es").with(as.visitor("auditor")));
    }
}
