package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.browser.Visitor.Screen;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A file is imported into a form's list in a browser with script. */
@BrowserTest
@AtDepth(Depth.CI)
class ListImportIT {

    private static final String FILE = "[name='_sheet.analyses']";
    private static final String IMPORT = "[value='import:analyses']";
    private static final String CSV = "Título;Fuente o autor\nCenso;Cámara\nEncuesta;Gremio\n";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    private Visitor director;

    @BeforeEach
    void openTheImport() {
        CreationFixture.Stage stage = creation.registered();
        director = Visitor.withSession(
                port, Screen.DESK, as.cookie(stage.director()).getValue());
        director.open("/tasks/" + creation.open(stage).get(0).id());
        director.page.click("#f-analyses .hf-paste summary");
    }

    @AfterEach
    void leave() {
        director.close();
    }

    @Test
    void aWorkbookAddsItsRows() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(bytes, "Excel", "16.0")) {
            Worksheet sheet = book.newWorksheet("Estudios");
            sheet.value(0, 0, "Fuente o autor");
            sheet.value(0, 1, "Título");
            sheet.value(1, 0, "Universidad");
            sheet.value(1, 1, "Anuario");
        }
        director.choose(FILE, "estudios.xlsx", bytes.toByteArray());

        director.press(IMPORT);

        assertThat(values("title")).containsExactly("Anuario");
        assertThat(values("source")).containsExactly("Universidad");
    }

    @Test
    void theFileStaysChosenThroughOtherRowActions() {
        director.choose(FILE, "estudios.csv", CSV);

        director.press("[value='add:analyses']");
        director.paste("analyses[0].title", "Anuario\tUniversidad");
        assertThat(values("title")).containsExactly("Anuario");
        director.press(IMPORT);

        assertThat(values("title")).containsExactly("Anuario", "Censo", "Encuesta");
    }

    @Test
    void anImportIsReadAgainWithOtherColumnsAndThenUndone() {
        director.choose(FILE, "estudios.csv", "Título;Entidad responsable;Notas\nCenso;Cámara;Crece\n");
        director.press(IMPORT);

        director.page.locator("[name='_column.analyses']").last().selectOption("finding");
        director.press("[value='reread:analyses']");
        assertThat(values("title")).containsExactly("Censo");
        assertThat(values("finding")).containsExactly("Crece");

        director.press("[value='undo:analyses']");
        assertThat(values("title")).doesNotContain("Censo");
    }

    @Test
    void theRowsOfAFileWaitForTheAnswerToItsQuestion() {
        director.choose(FILE, "estudios.csv", "Título;Fecha\nCenso;3/4/2025\n");
        director.press(IMPORT).assertNoPageProblems();
        assertThat(values("title")).doesNotContain("Censo");

        director.page.selectOption("[name='_answer.analyses.dateOrder']", "MDY");
        director.press(".hf-questions button");

        assertThat(values("published")).containsExactly("2025-03-04");
    }

    @Test
    void aFileThatIsNoLongerKeptIsAskedForAgain() {
        director.choose(FILE, "estudios.csv", "Título;Fecha\nCenso;3/4/2025\n");
        director.press(IMPORT);
        jdbc.sql("DELETE FROM spreadsheet_upload WHERE id = ?")
                .param(UUID.fromString(director.page.inputValue("[name='_upload.analyses']")))
                .update();

        director.page.selectOption("[name='_answer.analyses.dateOrder']", "MDY");
        director.press(".hf-questions button");

        assertThat(director.page.innerText(".hf-report")).contains("Elíjalo de nuevo");
        assertThat(values("title")).doesNotContain("Censo");
    }

    private List<String> values(String key) {
        return director.page.locator("[name^='analyses['][name$='." + key + "']").all().stream()
                .map(Locator::inputValue)
                .toList();
    }
}
