package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.browser.Visitor.Screen;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.progress.StepsClient;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/**
 * A director uses every kind of control that a form has, with script, on a normal, a slow and a lost connection. The test fails if
 * a form shows a kind that she does not use, so add a step here for each new one.
 */
@HitoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class FormControlsIT {

    enum Network {
        NORMAL,
        /** Each request waits while she types into another field. */
        SLOW,
        /** Each request fails at first. */
        LOST
    }

    private static final String NO_CONNECTION = "no hay conexión";
    private static final String AHEAD = "/steps/assess-environment/draft";
    private static final String MARKETS = "/dossier/identify-markets/correction";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    FormEntries entries;

    private CreationFixture.Stage stage;
    private StepsClient steps;
    private Visitor director;
    private Page page;
    private Connection connection;
    private FormControls controls;
    private Network network = Network.NORMAL;

    /** The list on which she works. */
    private Locator list;

    /** A text field of the form that no control changes. */
    private Locator elsewhere;

    private int words;

    @BeforeAll
    static void allowForASlowMachine() {
        PlaywrightAssertions.setDefaultAssertionTimeout(30_000);
    }

    @BeforeEach
    void signIn() throws IOException {
        stage = creation.registered();
        steps = new StepsClient(new Api(mvc, as), stage);
        director = Visitor.withSession(
                port, Screen.DESK, as.cookie(stage.director()).getValue());
        page = director.page;
        connection = new Connection(page);
        controls = new FormControls(page);
    }

    @AfterEach
    void leave() {
        director.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyControlDoesItsWorkAndLosesNoText(Network network) {
        this.network = network;

        settleConflicts();
        leaveAndFinishADraft();
        openTheHypothesis();
        claimAndRelease();
        typeAnswers();
        addRemoveAndRestoreRows();
        moveRows();
        pasteAndImportRows();
        attachFiles();
        commentSaveAndComplete();
        walkThroughALongForm();
        listActors();
        carryActorsIntoCommitments();
        renameAnActorDespiteTheWarning();
        answerQuestionsAboutASource();
        followASourceInACorrection();
        noteAnUnansweredCall();
        discardADraft();

        assertThat(controls.shown())
                .contains("action restore", "action follow", "choice conflict BOTH", "field _sheet", "button tickAll");
        assertThat(controls.used()).as("the kinds of control that were used").containsAll(controls.shown());
    }

    @Test
    void aRequestThatIsNeverAnsweredFailsAfterItsTimeLimit() {
        page.clock().install();
        openTheHypothesis();

        withoutAnswer(() -> button(list, "Agregar análisis").click(), 31_000);
        assertThat(rows()).hasCount(2);

        withoutAnswer(() -> evidence().setInputFiles(file("estudio.txt", "Un estudio")), 121_000);
        assertThat(page.locator(".hf-document-name")).hasText("estudio.txt");

        withoutAnswer(this::typeElsewhere, 31_000);
        awaitSaved();
        String typed = elsewhere.inputValue();
        page.reload();
        assertThat(elsewhere).hasValue(typed);
    }

    /** This control sends nothing, and its list is in phase III. */
    @Test
    void anAnswerIsCopiedDownAFixedList() {
        for (int phase = 1; phase < 3; phase++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        openTask("design-organisation", "advisorySeats");
        page.locator(".hf-steps a").first().click();
        row(1).getByLabel("Cargo en la empresa").selectOption(option("Gerente"));

        button(list, "Copiar a las filas siguientes").click();

        awaitSaved();
        page.reload();
        assertThat(row(9).getByLabel("Cargo en la empresa").locator("option:checked"))
                .hasText("Gerente");
    }

    private void withoutAnswer(Runnable action, int limit) {
        connection.holdDuring(action);
        String typed = typeElsewhere();
        assertThat(page.locator("[data-retry]")).hasCount(0);
        connection.cut();
        page.clock().fastForward(limit);
        assertThat(status()).containsText(NO_CONNECTION);
        connection.restoreWithoutAnswers();
        retry();
        assertThat(elsewhere).hasValue(typed);
    }

    private void settleConflicts() {
        UUID colleague = creation.member(stage, "PROFESSIONAL");
        steps.assign(204, stage.director(), "assess-environment", stage.director(), TestClock.today());
        tab(stage.director(), AHEAD).answer().press("draft");
        openAhead();
        Locator contested = page.locator("[name=marketDynamicsGrounds]");
        for (String choice : List.of("CURRENT", "OTHER", "BOTH")) {
            String hers = "De ella " + choice;
            String his = "De él " + choice;
            tab(colleague, AHEAD).type("marketDynamicsGrounds", his).autosave();
            contested.fill(hers);
            director.press(use(button(status(), "Comparar y elegir")));
            use(page.locator("#draft-review [value=" + choice + "]")).check();

            String typed = submit("Aplicar lo elegido");

            assertThat(page.locator("#draft-review fieldset")).hasCount(0);
            assertThat(contested).isVisible();
            assertThat(contested)
                    .hasValue(Map.of("CURRENT", hers, "OTHER", his).getOrDefault(choice, hers + "\n\n" + his));
            assertThat(elsewhere).hasValue(typed);
        }
    }

    private void leaveAndFinishADraft() {
        for (String name : List.of("Guardar y volver a la fase", "Terminé mi parte")) {
            String typed = submit(name);
            assertThat(director.path()).startsWith(steps.home()).doesNotContain("/steps/");
            openAhead();
            assertThat(elsewhere).hasValue(typed);
        }
        assertThat(button(page.locator("main"), "Terminé mi parte")).hasCount(0);
    }

    /** Opens a part of the form that is not its first. */
    private void openAhead() {
        director.open(steps.home() + AHEAD);
        elsewhere = page.locator("[name=interviewFindings]");
        assertThat(elsewhere).isHidden();
        page.click(".hf-steps [href='#" + elsewhere.evaluate("it => it.closest('.hf-step > fieldset').id") + "']");
    }

    private void renameAnActorDespiteTheWarning() {
        creation.workOn(stage, "record-commitments", data -> {
            data.remove("bottlenecks");
            data.putArray("commitments")
                    .addObject()
                    .put("actor", "Mieles")
                    .put("kindOfCommitment", "MONEY")
                    .put("description", "Aporte al arranque")
                    .put("amount", 5_000_000)
                    .put("currency", "COP")
                    .put("signatory", "Gerencia")
                    .put("until", TestClock.today().plusYears(1).toString());
        });
        director.open(steps.home() + "/dossier/identify-actors/correction");
        elsewhere = page.getByLabel("¿Qué actores falta convocar?");
        String name = "Apiario " + UUID.randomUUID();
        page.fill("[name='actors[1].name']", name);
        director.press(button(page.locator("main"), "Guardar la corrección"));

        if (elsewhere.isHidden()) {
            page.getByText("Balance general").first().click();
        }
        String typed = submit("Confirmar y continuar");

        assertThat(stored("identify-actors")).contains(name, typed);
    }

    private void answerQuestionsAboutASource() {
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        creation.workUntil(stage, "identify-markets");
        List<String> markets = List.of("Corea", "Japón", "Suiza");
        creation.workOn(stage, "identify-markets", data -> {
            ObjectNode row = (ObjectNode) data.withArray("markets").remove(0);
            markets.forEach(it -> data.withArray("markets").add(row.deepCopy().put("market", it)));
        });
        creation.workUntil(stage, "write-narrative");
        FormTab narrative = new FormTab(mvc, as.visitor(stage.director()), "/tasks/" + taskOf("write-narrative"));
        narrative.type(
                "_carry.segments",
                markets.stream()
                        .map(it -> narrative.option("_carry.segments", it))
                        .toArray(String[]::new));
        narrative.press("carry:segments");
        List.of(0, 1, 2).forEach(it -> narrative.type("segments[" + it + "].source", "Visita propia"));
        narrative.answer().press("draft");
        FormTab correction = tab(stage.director(), MARKETS);
        correction.press("remove:markets[2]");
        correction.press("remove:markets[1]");
        correction.type("markets[0].source", "Aduana").press("complete");
        openTask("write-narrative", "segments");
        elsewhere = page.getByLabel("La idea en una frase");
        Locator source = page.locator("[name='segments[0].source']");
        unfoldRowsThatLeft();
        choose("Corea", "OTHER");
        choose("Japón", "CURRENT");
        choose("Suiza", "OTHER");

        String typed = submit("Aplicar lo elegido");

        assertThat(elsewhere).hasValue(typed);
        unfoldRowsThatLeft();
        assertThat(rows()).hasCount(2);
        assertThat(source).hasValue("Aduana");
        assertThat(page.locator("[name='segments[1].market']")).hasValue("Japón");
        if (source.isHidden()) {
            row(1).locator("summary").first().click();
        }
        source.fill("Encuesta");
        submit("Completar la tarea");
    }

    private void followASourceInACorrection() {
        tab(stage.director(), MARKETS)
                .type("markets[0].market", "Noruega")
                .type("markets[0].source", "Embajada")
                .press("complete");
        director.open(steps.home() + "/dossier/write-narrative/correction");
        unfoldRowsThatLeft();
        use(page.locator("#source-offers [value=CURRENT]").first()).check();

        String typed = submit("Traer los cambios al formulario");

        assertThat(elsewhere).hasValue(typed);
        assertThat(page.locator("[name='segments[0].market']")).hasValue("Noruega");
        assertThat(page.locator("[name='segments[0].source']")).hasValue("Encuesta");
    }

    private void noteAnUnansweredCall() {
        String day = TestClock.today().plusDays(20).toString();
        Map<String, String> fair = Map.of(
                "kind",
                "FAIR",
                "name",
                "Feria",
                "purpose",
                "Vender",
                "firstDay",
                day,
                "lastDay",
                day,
                "place",
                "Plaza",
                "agenda",
                "8:00 Registro",
                "guests",
                "ALL");
        steps.api().call(201, stage.director(), "POST /api" + steps.home() + "/encounters", Map.of("data", fair));
        director.open("/tasks/" + taskOf("answer-invitation"));
        elsewhere =
                page.locator("#form-fields :is(textarea, [type=text]):visible").first();

        String typed = submit("Aún no contesta");

        assertThat(elsewhere).hasValue(typed);
        assertThat(page.locator("#team-comments .typed-text")).containsText("Aún no contesta");
    }

    private void unfoldRowsThatLeft() {
        page.locator("#source-notices summary").all().forEach(it -> use(it).click());
    }

    private void choose(String row, String choice) {
        Locator question = page.locator("[data-source-question]", new Page.LocatorOptions().setHasText(row));
        use(question.locator("[value=" + choice + "]")).check();
    }

    /** Another tab, which prepares what she then finds. */
    private FormTab tab(UUID user, String path) {
        return new FormTab(mvc, as.visitor(user), steps.home() + path);
    }

    private String stored(String form) {
        return entries.newest(stage.initiative(), form).orElseThrow().data().toString();
    }

    private void openTheHypothesis() {
        openTask("formulate-hypothesis", "analyses");
        elsewhere = page.getByLabel("¿Por qué en este territorio?");
    }

    private void claimAndRelease() {
        submit("Tomar la tarea");
        String typed = submit("Devolver al equipo");
        assertThat(director.path()).isEqualTo("/inbox");
        openTheHypothesis();
        assertThat(elsewhere).hasValue(typed);
    }

    private void typeAnswers() {
        use(page.getByLabel("Talento humano formado")).check();
        use(page.locator("summary", new Page.LocatorOptions().setHasText("Productos o servicios")))
                .click();
        press(list, "Agregar análisis");
        use(cell(1, "Título")).fill("Censo");
        use(row(1).locator("[type=date]")).fill("2025-01-31");
        use(row(1).locator("summary").first()).click();
        use(row(1).getByLabel("Tipo")).selectOption(option("Estudio económico"));
        Locator hypothesis = use(page.getByLabel("Enunciado de la hipótesis"));
        send(() -> hypothesis.fill("El café puede exportarse tostado."));
        awaitSaved();
        page.reload();
        assertThat(hypothesis).hasValue("El café puede exportarse tostado.");
    }

    private void addRemoveAndRestoreRows() {
        press(list, "Agregar análisis");
        cell(2, "Título").fill("Encuesta");
        send(() -> button(list, "Agregar análisis").dblclick());
        assertThat(titles()).containsExactly("Censo", "Encuesta", "");

        press(row(3), "Quitar");
        send(() -> button(row(1), "Quitar").dblclick());
        assertThat(titles()).containsExactly("Encuesta");

        press(list, "Deshacer");
        assertThat(titles()).containsExactly("Censo", "Encuesta");
        assertThat(row(1).locator("[type=date]")).hasValue("2025-01-31");
        use(button(list, "Mostrar todos los campos")).click();
        assertThat(row(1).getByLabel("Tipo").locator("option:checked")).hasText("Estudio económico");
        assertThat(row(2).getByLabel("Tipo")).isVisible();
    }

    private void moveRows() {
        use(button(row(1), "Bajar")).click();
        assertThat(titles()).containsExactly("Encuesta", "Censo");
        use(button(row(2), "Subir")).click();
        assertThat(titles()).containsExactly("Censo", "Encuesta");
        use(cell(2, "Posición")).fill("1");
        page.keyboard().press("Enter");
        assertThat(titles()).containsExactly("Encuesta", "Censo");
    }

    private void pasteAndImportRows() {
        openPasteBox();
        Locator box = use(list.getByLabel("Pegue las filas"));
        box.fill("Título\tFecha\tNotas\nAnuario\t3/4/2025\tCrece");

        send(() -> director.pasteWithoutWaiting("analyses[0].source", "Gremio\nCámara", ""));
        assertThat(cell(2, "Fuente o autor")).hasValue("Cámara");
        press(list, "Deshacer");
        assertThat(cell(2, "Fuente o autor")).isEmpty();

        press(list, "Agregar a la lista");
        assertThat(titles()).containsExactly("Encuesta", "Censo");
        use(list.locator(".hf-questions select")).selectOption("MDY");
        press(list, "Responder y agregar las filas");
        assertThat(row(3).locator("[type=date]")).hasValue("2025-03-04");
        assertThat(box).isEmpty();

        Locator reading = use(list.getByText("Cambiar cómo se leyó"));
        if (!list.getByLabel("Notas").isVisible()) {
            reading.click();
        }
        use(list.getByLabel("Notas")).selectOption("finding");
        use(list.getByLabel("¿En qué fila están los encabezados?")).selectOption("1");
        use(list.getByLabel("Reemplazar los valores")).check();
        press(list, "Volver a leer");
        assertThat(cell(3, "¿Qué muestra?")).hasValue("Crece");

        Locator sheet = use(list.getByLabel("O elija un archivo"));
        sheet.setInputFiles(file("estudios.csv", "Título;Fuente o autor\nInforme;Universidad\n"));
        press(list, "Agregar a la lista");
        assertThat(titles()).containsExactly("Encuesta", "Censo", "Anuario", "Informe");
        assertThat(sheet).hasValue("");
    }

    private void attachFiles() {
        send(() -> use(evidence()).setInputFiles(file("nomina.txt", "Una nómina")));
        send(() -> evidence().setInputFiles(file("estudio.txt", "Un estudio")));
        press(page.locator("main"), "Quitar nomina.txt");
        assertThat(page.locator(".hf-document-name")).hasText("estudio.txt");
    }

    private void commentSaveAndComplete() {
        Locator comment = page.getByLabel("Comentario", new Page.GetByLabelOptions().setExact(true));
        use(comment).fill("Falta una fuente");
        use(page.getByText("Adjuntar o mencionar")).click();
        String saved = submit("Guardar borrador");
        assertThat(elsewhere).hasValue(saved);
        assertThat(comment).hasValue("Falta una fuente");

        String commented = submit("Comentar");
        assertThat(elsewhere).hasValue(commented);
        assertThat(page.locator("#team-comments .typed-text")).hasText("Falta una fuente");

        List.of(1, 2, 4).forEach(it -> cell(it, "¿Qué muestra?").fill("Hallazgo " + it));
        String task = taskOf("formulate-hypothesis");
        String completed = submit("Completar la tarea");
        assertThat(jdbc.sql("SELECT data::text FROM inbox_entry WHERE task = ?")
                        .param(task)
                        .query(String.class)
                        .single())
                .contains(completed, "El café puede exportarse tostado.", "TALENT", "2025-01-31")
                .containsSubsequence("Encuesta", "Censo", "Anuario", "Informe");
    }

    private void walkThroughALongForm() {
        openTask("assess-environment", "policies");
        Locator current = page.locator(".hf-steps [aria-current] .hf-steps-number");
        use(page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Siguiente")))
                .click();
        assertThat(current).hasText("2");
        use(page.locator(".hf-steps a").first()).click();
        assertThat(current).hasText("1");
    }

    private void listActors() {
        openTask("identify-actors", "actors");
        page.getByText("Balance general").first().click();
        elsewhere = page.getByLabel("¿Qué actores falta convocar?");

        row(1).getByLabel("Nombre de la organización").fill("Universidad del Norte");
        director.perform(() -> row(1).getByLabel("Tipo de organización").selectOption("ACADEMIA"));

        openPasteBox();
        list.getByLabel("Pegue las filas").fill("Nombre\tTipo de organización\nMieles\tZumbadora\nCeras\tAcademia");
        use(list.getByLabel("Marcar «Está legalmente constituida»")).check();
        press(list, "Agregar a la lista");
        use(list.getByLabel("«Zumbadora» no es una opción")).selectOption("FIRM");
        press(list, "Aplicar a las filas");
        assertThat(row(2).getByLabel("Tipo de organización")).hasValue("FIRM");

        assertThat(row(3).getByLabel("Eslabón de la cadena")).hasCount(0);
        send(() -> row(3).getByLabel("Tipo de organización").selectOption("FIRM"));
        assertThat(row(3).getByLabel("Eslabón de la cadena")).isVisible();
        awaitSaved();
        creation.workOn(stage, "identify-actors");
    }

    private void carryActorsIntoCommitments() {
        openTask("record-commitments", "commitments");
        page.getByText("Cuellos de botella señalados").first().click();
        elsewhere = page.locator("[name='bottlenecks[0].bottleneck']");
        use(page.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName("Alto")))
                .check();

        Locator fold = use(list.locator(".hf-offers > summary"));
        fold.click();
        if (!button(list, "Marcar todas").isVisible()) {
            fold.click();
        }
        Locator offered = list.locator(".hf-offers").getByRole(AriaRole.CHECKBOX);
        int count = offered.count();
        use(offered.first()).check();
        use(button(list, "Marcar todas")).click();
        press(list, "Agregar las marcadas");

        assertThat(list.locator(".hf-origin")).hasCount(count);
        assertThat(offered).hasCount(0);
    }

    private void discardADraft() {
        director.open("/initiatives/new");
        elsewhere = page.getByLabel("Nombre de la iniciativa");
        Locator activity = use(page.locator("[name=economicActivity]"));
        activity.fill("fabricación de mueb");
        director.press("#names [data-name='3110']");
        assertThat(activity).hasValue("3110");
        String typed = submit("Guardar borrador");
        assertThat(elsewhere).hasValue(typed);

        awaitSaved();
        director.press(use(button(page.locator("main"), "Descartar el borrador")));
        assertThat(elsewhere).isEmpty();
    }

    /** Does something that the page's script sends to the server. */
    private void send(Runnable action) {
        switch (network) {
            case NORMAL -> director.perform(action);
            case SLOW -> {
                connection.holdDuring(action);
                String typed = typeElsewhere();
                director.perform(connection::restore);
                assertThat(page.locator("form[aria-busy]")).hasCount(0);
                assertThat(elsewhere).hasValue(typed);
                assertThat(elsewhere).isFocused();
            }
            case LOST -> {
                connection.cut();
                action.run();
                Object before = values();
                assertThat(status()).containsText(NO_CONNECTION);
                assertThat(page.locator("form[aria-busy]")).hasCount(0);
                assertThat(status()).isInViewport();
                assertThat(values()).isEqualTo(before);
                connection.restore();
                retry();
            }
        }
        assertThat(page.locator("form[aria-busy]")).hasCount(0);
    }

    /** Types a word and presses a button that loads a page. Returns the text with that word. */
    private String submit(String name) {
        Locator button = use(button(page.locator("main"), name));
        if (network == Network.SLOW) {
            connection.holdDuring(this::typeElsewhere);
        }
        String typed = typeElsewhere();
        if (network == Network.LOST) {
            connection.cut();
            button.click();
            button = button(status(), "Reintentar");
            assertThat(button).isFocused();
            assertThat(status()).containsText(NO_CONNECTION);
            assertThat(elsewhere).hasValue(typed);
            connection.restore();
        }
        page.waitForResponse(it -> it.request().isNavigationRequest() && it.ok(), button::click);
        director.perform(connection::restoreWithoutAnswers);
        return typed;
    }

    private void retry() {
        director.press(use(button(status(), "Reintentar")));
        assertThat(page.locator("[data-retry]")).hasCount(0);
    }

    private String typeElsewhere() {
        String text = (elsewhere.inputValue() + " palabra" + ++words).strip();
        elsewhere.fill(text);
        return text;
    }

    private void awaitSaved() {
        assertThat(status()).containsText("Borrador guardado");
    }

    private Object values() {
        return page.locator("#form-fields :is(input, select, textarea)")
                .evaluateAll("all => all.map(it => it.value + it.checked)");
    }

    private void openTask(String step, String listPath) {
        creation.workUntil(stage, step);
        director.open("/tasks/" + taskOf(step));
        list = page.locator("#f-" + listPath);
    }

    private String taskOf(String step) {
        return creation.open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void openPasteBox() {
        use(list.getByText("Pegar o importar desde Excel")).click();
    }

    private void press(Locator place, String name) {
        Locator button = use(button(place, name));
        send(button::click);
    }

    private Locator use(Locator control) {
        return controls.use(control);
    }

    private static Locator button(Locator place, String name) {
        return place.getByRole(
                AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    private Locator rows() {
        return list.getByRole(AriaRole.GROUP, new Locator.GetByRoleOptions().setName(Pattern.compile("^\\S+ \\d+$")));
    }

    private Locator row(int number) {
        return rows().nth(number - 1);
    }

    private Locator cell(int row, String label) {
        return row(row).getByRole(AriaRole.TEXTBOX, new Locator.GetByRoleOptions().setName(label));
    }

    private List<String> titles() {
        return rows().getByLabel("Título").all().stream()
                .map(Locator::inputValue)
                .toList();
    }

    private Locator evidence() {
        return page.getByLabel("Estudios y documentos de respaldo");
    }

    private Locator status() {
        return page.locator("[data-draft-status]");
    }

    private static SelectOption option(String label) {
        return new SelectOption().setLabel(label);
    }

    private static FilePayload file(String name, String text) {
        return new FilePayload(name, "text/plain", text.getBytes(StandardCharsets.UTF_8));
    }
}
