package org.hito.briefing.pack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.RoundList;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionOfTask;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Checks the chapters of a meeting pack (the PDF for a council session), by rendering submissions from the
 * demonstration data as agenda items. It changes no data.
 */
@DemoTest
class PackContentTest {

    @Autowired
    AgendaItemChapters chapters;

    @Autowired
    SessionOfTask sessions;

    @Autowired
    RoundList rounds;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @BeforeEach
    void useSpanish() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @CsvSource({
        "MILESTONE, Probabilidad, Huella",
        "PROJECT, La convocatoria de regalías se aplaza, Entregables",
        "YEAR, Recursos de operación, Avance"
    })
    void aOnePageBriefPrecedesTheDocument(ItemKind kind, String inBrief, String inDocument) {
        List<Printed> parts = print(kind, 1);

        assertThat(parts.get(0).pages()).isOne();
        assertThat(parts.get(0).text())
                .contains("Montos", "Concepto del Consejo Asesor", "Estado actual de la iniciativa", inBrief);
        assertThat(parts.get(1).text()).contains(inDocument).doesNotContain("??");
    }

    @Test
    void aResubmissionShowsTheAnswersAndTheChanges() {
        assertThat(print(ItemKind.MILESTONE, 2).get(0).text())
                .containsSubsequence("Observaciones de la decisión anterior", "Respuesta:", "Cambios en el paso");
    }

    private record Printed(int pages, String text) {}

    private List<Printed> print(ItemKind kind, int submission) {
        Item item = rounds.item(id(
                "SELECT i.id FROM council_item i JOIN initiative n ON n.id = i.initiative WHERE n.demo AND i.kind = ? AND i.submission = ? ORDER BY i.submitted_at",
                kind.name(),
                submission));
        Session session = sessions.get(id("SELECT id FROM council_session WHERE body = ?", item.body()));
        AgendaPoint point = new AgendaPoint(
                1,
                item.id(),
                item.title(),
                kind,
                item.initiative(),
                false,
                AgendaStatus.WAITING,
                null,
                0,
                0,
                null,
                List.of());
        return fixture.as(id("SELECT id FROM person WHERE username = 'chair'"), () -> {
            try (PackFiles files = new PackFiles()) {
                List<Printed> printed = new ArrayList<>();
                for (PdfPart part : chapters.print(session, point, files)) {
                    try (PDDocument document = PackFiles.open(part.file())) {
                        printed.add(new Printed(
                                part.pages(),
                                MinutesPdfText.normaliseWhitespace(new PDFTextStripper().getText(document))));
                    }
                }
                return printed;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private UUID id(String sql, Object... parameters) {
        return jdbc.sql(sql + " LIMIT 1").params(parameters).query(UUID.class).single();
    }
}
