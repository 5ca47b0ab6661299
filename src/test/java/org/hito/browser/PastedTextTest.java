package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.PastedTexts;
import org.hito.testing.PdfText;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Without script, pasted text stays whole and shows Word's symbols. */
@HitoTest
class PastedTextTest {

    private static final String TOO_LONG = "Escriba como máximo 4.000 caracteres; lleva 4.306";
    private static final String UNSAVED = "Lo que escribió no se guardó";

    @LocalServerPort
    int port;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CouncilFixture councils;

    @Autowired
    SessionClient sessions;

    @Autowired
    CreationFixture creation;

    @Test
    void aLongAgendaItemComesBackWholeAndIsSavedOnceItFits() {
        CouncilFixture.SubmittedMilestone council = councils.council(3);
        UUID secretary = councils.secretary(council);
        ObjectNode data = sessions.filled(secretary, council.body());
        data.put(
                "date",
                LocalDate.parse(data.path("date").asString()).plusDays(7).toString());
        String session = sessions.convened(secretary, data);
        PlainVisitor visitor = visitor(secretary).open(session.substring("/api".length()));

        visitor.send(visitor.formTo("/items")
                .fill("title", "Sede de la feria")
                .fill("text", PastedTexts.tooLong())
                .tick("onlyInSession", "true"));

        PlainForm refused = visitor.formTo("/items", TOO_LONG);
        assertThat(refused.parameters().toSingleValueMap())
                .containsEntry("title", "Sede de la feria")
                .containsEntry("text", PastedTexts.tooLong())
                .containsEntry("onlyInSession", "true");
        assertThat(visitor.text()).doesNotContain(UNSAVED);
        assertThat(sessions.text(secretary, get(session))).doesNotContain("Sede de la feria");

        // Exactly 4,000 characters, although a browser sends each line break as two.
        visitor.send(refused.fill("text", "ab👍\r\n".repeat(999) + "fin."));

        assertThat(sessions.text(secretary, get(session))).contains("Sede de la feria");
        assertThat(visitor.formTo("/items").parameters().getFirst("text")).isEmpty();
    }

    @Test
    void theReasonForARetentionHoldHasALimit() {
        PlainVisitor admin = visitor(community.person("ana", "ADMINISTRATOR")).open("/retention");

        admin.send(admin.formTo("/retention/holds").fill("grounds", PastedTexts.tooLong()));

        assertThat(admin.formTo("/retention/holds", TOO_LONG).parameters().getFirst("grounds"))
                .isEqualTo(PastedTexts.tooLong());
    }

    @Test
    void aCouncilsNameThatIsTooLongIsNotReportedAsMissing() {
        PlainVisitor admin = visitor(community.person("ana", "ADMINISTRATOR")).open("/bodies");

        admin.send(admin.formTo("/bodies", "Crear el consejo")
                .fill("name", PastedTexts.tooLong())
                .pick("kind", "")
                .pick("pack", ""));

        PlainForm refused = admin.formTo("/bodies", "como máximo 200 caracteres; lleva 4.306");
        assertThat(refused.parameters().getFirst("name")).isEqualTo(PastedTexts.tooLong());
    }

    @Test
    void anErrorPageShowsTheTextsToCopy() {
        UUID admin = community.person("ana", "ADMINISTRATOR");

        String page = Answer.of(
                mvc,
                404,
                post("/bodies/" + UUID.randomUUID() + "/rename")
                        .param("name", "Consejo <b>del</b> sur")
                        .param("_author", admin.toString())
                        .header("Referer", "http://localhost/bodies")
                        .with(as.visitor(admin)));

        assertThat(page).contains("No se guardó su texto", ">Consejo &lt;b&gt;del&lt;/b&gt; sur</p>");
    }

    @Test
    void aPasswordNeverComesBack() {
        PlainVisitor visitor = visitor(community.person("ana", "DIRECTOR")).open("/me");

        visitor.send(visitor.formTo("/me/password")
                .fill("current", "una clave equivocada")
                .fill("password", PastedTexts.tooLong()));

        assertThat(visitor.formTo("/me/password").parameters().toSingleValueMap())
                .containsEntry("current", "")
                .containsEntry("password", "");
        assertThat(visitor.text()).doesNotContain("equivocada", "estudia la propuesta");
    }

    @Test
    void aSearchSaysThatItUsedOnlyTheStartOfALongText() {
        PlainVisitor visitor = visitor(community.person("ana", "DIRECTOR"));
        String notice = "Solo se buscaron los primeros 100 caracteres";

        assertThat(visitor.open("/search?q=" + "a".repeat(100)).text()).doesNotContain(notice);
        assertThat(visitor.open("/search?q=" + "a".repeat(101)).text()).contains(notice);
    }

    @Test
    void aTasksDraftKeepsATextThatIsFarTooLong() {
        CreationFixture.Stage stage = creation.registered();
        creation.workUntil(stage, "formulate-hypothesis");
        String task = "/tasks/" + creation.open(stage).get(0).id();
        String pasted = PastedTexts.tooLong().repeat(3);
        PlainVisitor director = visitor(stage.director()).open(task);

        director.send(director.form().fill("hypothesis", pasted), "complete");

        assertThat(director.errors()).contains("como máximo 10.000 caracteres; lleva 12.918");
        assertThat(director.form().parameters().getFirst("hypothesis")).isEqualTo(pasted);
        assertThat(director.open(task).form().parameters().getFirst("hypothesis"))
                .isEqualTo(pasted);
    }

    @Test
    void theDossierShowsWordsSymbolsAndStoresWhatWasPasted() throws IOException {
        CreationFixture.Stage stage = creation.registered();
        creation.workUntil(stage, "formulate-hypothesis");
        creation.work(stage, data -> data.put("whyHere", PastedTexts.wordBullets()));
        String dossier = "/initiatives/" + stage.initiative() + "/dossier";
        PlainVisitor director = visitor(stage.director());
        String[] shown = {"• Madera cercana", "▪ Talleres con oficio", "✓ Puerto cercano", "➢ Ventas → exportación"};

        PlainForm correction =
                director.open(dossier + "/formulate-hypothesis/correction").form();
        assertThat(correction.parameters().getFirst("whyHere")).contains("\uF0D8\tVentas \uF0E0");
        creation.completeAllSteps(stage);
        String submitted = "?phase=MOBILISATION&round=1";

        byte[] pdf = Answer.bytes(mvc, 200, get(dossier + ".pdf" + submitted).with(as.visitor(stage.director())));

        assertThat(director.open(dossier + submitted).text()).contains(shown);
        assertThat(PdfText.withinPages(pdf).replaceAll("\\s+", " ")).contains(shown);
        assertThat(Answer.of(mvc, 200, get("/api" + dossier + submitted).with(as.person(stage.director()))))
                .contains("\uF0FC");
    }

    private PlainVisitor visitor(UUID person) {
        return new PlainVisitor(port, as.cookie(person).getValue());
    }
}
