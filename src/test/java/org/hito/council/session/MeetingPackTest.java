package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionURI;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.rule.CouncilRule;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockMultipartFile;

class MeetingPackTest extends SessionFixture {

    @Test
    void mergesReadablePdfsAndLinksTheRest() throws Exception {
        convene(CouncilRule.SIMPLE);
        attach("estudio.pdf", pdf(2, false));
        attach("cifrado.pdf", pdf(1, true));
        attach("largo.pdf", pdf(301, false));
        attach("roto.pdf", pdf(1, false));
        // Earlier releases stored a damaged file.
        byte[] damaged = Pdfs.sample("pdf-not-a-pdf.pdf");
        jdbc.sql("UPDATE council_agenda_paper SET content = :pdf, sha256 = :hash WHERE name = 'roto.pdf'")
                .param("pdf", damaged)
                .param("hash", DigestUtils.sha256Hex(damaged))
                .update();
        attach("formato.pdf", Pdfs.sample("pdf-form-filled.pdf"));
        attach("cifras.csv", "a,b\n1,2\n".getBytes(StandardCharsets.UTF_8));

        try (PDDocument pack = pack(member(1))) {
            assertThat(text(pack))
                    .contains(
                            "Orden del día",
                            "Página 1 de 4",
                            "Página 4 de 4",
                            "estudio.pdf A continuación, 2 páginas",
                            "cifrado.pdf PDF protegido",
                            "largo.pdf Demasiado extenso",
                            "roto.pdf No se pudo leer",
                            "formato.pdf Tiene campos diligenciados",
                            "cifras.csv No es un PDF");
            PDOutlineItem attachment = pack.getDocumentCatalog()
                    .getDocumentOutline()
                    .getLastChild()
                    .getFirstChild();
            assertThat(attachment.getTitle()).isEqualTo("estudio.pdf");
            assertThat(attachment.findDestinationPage(pack)).isEqualTo(pack.getPage(2));
            assertThat(pack.getPage(1).getAnnotations()).hasSizeGreaterThanOrEqualTo(5);
            assertThat(pack.getDocumentCatalog().getOpenAction()).isNull();
        }
    }

    @Test
    void theApiAndThePageRefuseADamagedDocument() throws Exception {
        convene(CouncilRule.SIMPLE);
        byte[] damaged = Pdfs.sample("pdf-not-a-pdf.pdf");

        mvc.perform(multipart(session + "/items/1/papers")
                        .file(new MockMultipartFile("file", "por-api.pdf", null, damaged))
                        .header("Authorization", "Bearer " + client.token(secretary)))
                .andExpect(status().isUnsupportedMediaType());
        var flash = mvc.perform(multipart("/sessions/" + client.id(session) + "/items/1/papers")
                        .file(new MockMultipartFile("file", "por-pagina.pdf", null, damaged))
                        .with(as.visitor(secretary)))
                .andExpect(status().is3xxRedirection())
                .andReturn()
                .getFlashMap();

        assertThat(flash.values().toString()).contains("«por-pagina.pdf» está dañado");
        assertThat(page(secretary, session)).doesNotContain("por-api.pdf", "por-pagina.pdf");
    }

    @Test
    void leavesOutThePointOfARecusedMember() throws Exception {
        convene(CouncilRule.SIMPLE);
        attach("estudio.pdf", pdf(2, false));
        clock.moveTo(planned);
        attend(secretary, "0", "1", "2", "3", "4");
        send(200, member(1), openPoint(secretary) + "/recusals", "{'grounds':'Mi firma es parte.'}");
        String title = fixture.last(council).item().title();

        try (PDDocument recused = pack(member(1));
                PDDocument other = pack(member(2))) {
            assertThat(text(recused))
                    .contains("omitido por impedimento", "Página 1 de 1")
                    .doesNotContain(title, "estudio.pdf");
            assertThat(text(other)).contains(title, "estudio.pdf");
        }
    }

    @Test
    void isHiddenFromOutsidersAndLogged() throws Exception {
        convene(CouncilRule.SIMPLE);
        client.refused(404, council.director(), get(session + "/pack.pdf"), null);
        client.refused(404, council.admin(), get(session + "/pack.pdf"), null);
        UUID auditor = fixture.person("auditora", "AUDITOR");
        pack(auditor).close();

        assertThat(jdbc.sql("SELECT count(*) FROM audit_entry e WHERE event = 'audit.exported' AND actor = ?")
                        .param(auditor)
                        .query(Integer.class)
                        .single())
                .isOne();
    }

    @Test
    void includesTheMinutesThatAwaitApproval() throws Exception {
        begin("0", "1", "2");
        UUID minutes = client.id(close(secretary));
        var form = client.filled(secretary, council.body());
        form.putArray("items").add(minutes.toString());
        session = client.convened(secretary, form);

        try (PDDocument pack = pack(member(1))) {
            assertThat(text(pack)).containsSubsequence("Documentos", "Acta", "A continuación", "quórum");
        }
    }

    @Test
    void aLargePackShowsItsProgress() throws Exception {
        convene(CouncilRule.SIMPLE);
        for (int i = 1; i <= 5; i++) {
            attach("anexo" + i + ".pdf", pdf(i, false));
        }
        String path = "/sessions/" + client.id(session) + "/pack";

        mvc.perform(get(path + ".pdf").header("Accept", "text/html").with(as.visitor(member(1))))
                .andExpect(header().string("Location", path + "?download=true"));
        assertThat(page(member(1), path + "?download=true")).contains("Preparando la carpeta: 0 %");
        assertThat(page(member(1), path + ".pdf?direct=true")).startsWith("%PDF");
        assertThat(page(member(1), path)).doesNotContain("Preparando la carpeta");
    }

    @Test
    void whatsAppMessagesHoldOnlyADateAndALink() {
        begin("0", "1", "2");
        assertThat(sharedText(session))
                .matches("Tenemos sesión el [^.]+\\. Consulte el orden del día y la carpeta en Hito: http\\S+"
                        + client.id(session) + "\\?vote=true");
        assertThat(sharedText(openPoint(secretary)))
                .matches("Hay una votación abierta en la sesión\\. Lea y vote en Hito: http\\S+/rounds/"
                        + fixture.last(council).id());
    }

    private String sharedText(String path) {
        Matcher link = Pattern.compile("https://wa\\.me/\\?text=([^\"]+)").matcher(page(secretary, path));
        assertThat(link.find()).isTrue();
        return URLDecoder.decode(link.group(1), StandardCharsets.UTF_8);
    }

    private String attach(String name, byte[] content) throws Exception {
        return mvc.perform(multipart(session + "/items/1/papers")
                        .file(new MockMultipartFile("file", name, null, content))
                        .header("Authorization", "Bearer " + client.token(secretary)))
                .andExpect(status().is2xxSuccessful())
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    private PDDocument pack(UUID person) throws Exception {
        return Loader.loadPDF(
                mvc.perform(get(session + "/pack.pdf").header("Authorization", "Bearer " + client.token(person)))
                        .andExpect(status().isOk())
                        .andReturn()
                        .getResponse()
                        .getContentAsByteArray());
    }

    private static String text(PDDocument pack) throws IOException {
        return MinutesPdfText.normaliseWhitespace(new PDFTextStripper().getText(pack));
    }

    private static byte[] pdf(int pages, boolean encrypted) throws IOException {
        try (PDDocument document = new PDDocument()) {
            for (int i = 0; i < pages; i++) {
                document.addPage(new PDPage());
            }
            document.getDocumentCatalog().setOpenAction(new PDActionURI());
            if (encrypted) {
                document.protect(new StandardProtectionPolicy("owner", "", new AccessPermission()));
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            document.save(out);
            return out.toByteArray();
        }
    }
}
