package org.hito.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;

/** Checks how pages and the API report the verdict on a file, and how the file is served. */
@HitoTest
class EvidenceUploadTest {

    private static final byte[] DAMAGED = Pdfs.sample("pdf-not-a-pdf.pdf");
    private static final byte[] TOO_MANY = "PK\1\2".repeat(20_001).getBytes(UTF_8);
    private static final String TYPED = "Texto que no se pierde";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    private Stage stage;

    @BeforeEach
    void register() {
        stage = fixture.registered();
    }

    @Test
    void theApiRefusesADamagedPdf() {
        assertThat(upload(415, "a.pdf", DAMAGED)).contains("wrong-file-type", "«a.pdf» está dañado");
        assertThat(upload(201, "a.pdf", Pdfs.blank())).doesNotContain("warnings");
        assertThat(upload(415, "a.pdf", Pdfs.sample("pdf-needs-password.pdf"))).contains("wrong-file-type", "PDF");
    }

    @Test
    void aTaskRefusesAFileAndKeepsTheText() {
        fixture.workUntil(stage, "formulate-hypothesis");
        String task = "/tasks/" + fixture.open(stage).get(0).id();

        assertThat(submit(415, task, "evidence", "hypothesis", "a.pdf", DAMAGED))
                .contains("«a.pdf» está dañado", TYPED, ".xml,.zip,.eml");
        assertThat(submit(413, task, "evidence", "hypothesis", "a.zip", TOO_MANY))
                .contains("archivos en su interior", TYPED);
    }

    @Test
    void aStartFormRefusesAFileAndKeepsTheText() {
        String form = "/initiatives/" + stage.initiative() + "/funding/new";

        assertThat(submit(415, form, "evidence", "purpose", "a.pdf", DAMAGED)).contains("«a.pdf» está dañado", TYPED);
        assertThat(submit(413, form, "evidence", "purpose", "a.zip", TOO_MANY))
                .contains("archivos en su interior", TYPED);
    }

    @Test
    void aCommentRefusesAFileAndKeepsTheText() {
        String form = "/comments/tasks/" + fixture.open(stage).get(0).id();

        assertThat(submit(422, form, "attachment", "text", "a.pdf", DAMAGED)).contains("«a.pdf» está dañado", TYPED);
        assertThat(submit(422, form, "attachment", "text", "a.zip", TOO_MANY))
                .contains("archivos en su interior", TYPED);
    }

    @Test
    void invoicesAndMailsAreOnlyDownloaded() throws Exception {
        assertDownloaded("a.xml", "<Invoice/>".getBytes(UTF_8), "application/xml");
        assertDownloaded("a.eml", Pdfs.sample("mail-pledge.eml"), "message/rfc822");
        assertDownloaded("a.zip", Pdfs.sample("einvoice.zip"), "application/zip");
    }

    private void assertDownloaded(String name, byte[] content, String mediaType) throws Exception {
        String id = JsonPath.read(upload(201, name, content), "$.id");
        for (var request : List.of(
                get("/documents/" + id).accept("text/html").with(as.visitor(stage.director())),
                get("/api/documents/" + id).with(as.person(stage.director())))) {
            MockHttpServletResponse response = mvc.perform(request).andReturn().getResponse();

            assertThat(response.getContentAsByteArray()).isEqualTo(content);
            assertThat(response.getContentType()).startsWith(mediaType);
            assertThat(response.getHeader("Content-Disposition"))
                    .startsWith("attachment")
                    .contains(name);
            assertThat(response.getHeader("X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(response.getHeader("Content-Security-Policy")).startsWith("sandbox");
        }
    }

    private String upload(int status, String name, byte[] content) {
        return Answer.of(
                mvc,
                status,
                multipart("/api/documents?initiative=" + stage.initiative())
                        .file(new MockMultipartFile("file", name, null, content))
                        .with(as.person(stage.director())));
    }

    private String submit(int status, String page, String fileField, String textField, String name, byte[] content) {
        return Answer.of(
                mvc,
                status,
                multipart(page)
                        .file(new MockMultipartFile(fileField, name, null, content))
                        .param(textField, TYPED)
                        .accept("text/html")
                        .with(as.visitor(stage.director())));
    }
}
