package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.finance.MoneyFixture;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A test fixture that uploads spreadsheets of organisations as the director of a new initiative. Each instance uses its
 * own names and tax ids.
 */
public final class OrganisationSheetFixture {

    private static final AtomicInteger NEXT = new AtomicInteger(905_100_000);

    public final MoneyFixture moneyFixture;
    public final String mark = UUID.randomUUID().toString().substring(0, 8);

    public OrganisationSheetFixture(ApplicationContext context) {
        moneyFixture = new MoneyFixture(context);
    }

    public static String taxId() {
        return new TaxId(String.valueOf(NEXT.incrementAndGet())).toString();
    }

    public static byte[] sample(String file) throws IOException {
        return new ClassPathResource("spreadsheets/" + file).getContentAsByteArray();
    }

    /** Each {@code #} in the text becomes the scene's mark. */
    public byte[] csv(String text) {
        return text.replace("#", mark).getBytes(StandardCharsets.UTF_8);
    }

    public JsonNode upload(String path, byte[] content) {
        return upload(201, moneyFixture.stage.director(), path, content);
    }

    public JsonNode upload(int status, UUID person, String path, byte[] content) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        moneyFixture.api.mvc(),
                        status,
                        multipart(path)
                                .file(new MockMultipartFile("file", "lista.csv", null, content))
                                .with(moneyFixture.api.as().person(person))));
    }

    /** Returns the page that follows. */
    public String uploadOnPage(String path, byte[] content) throws Exception {
        return moneyFixture
                .api
                .mvc()
                .perform(multipart(path)
                        .file(new MockMultipartFile("file", "lista.csv", null, content))
                        .with(moneyFixture.api.as().visitor(moneyFixture.stage.director()))
                        .with(csrf()))
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
    }

    /** Submits a page's form, whose fields are given as names and values. Returns the page that follows. */
    public String submit(String path, String... fields) throws Exception {
        MockHttpServletRequestBuilder request = post(path)
                .with(moneyFixture.api.as().visitor(moneyFixture.stage.director()))
                .with(csrf());
        for (int i = 0; i < fields.length; i += 2) {
            request.param(fields[i], fields[i + 1]);
        }
        return moneyFixture.api.mvc().perform(request).andReturn().getResponse().getRedirectedUrl();
    }

    /** The names of the scene's registered organisations, without the mark. */
    public List<String> registered() {
        return moneyFixture
                .bean(JdbcClient.class)
                .sql("SELECT name FROM organisation WHERE strpos(name, ?) > 0 ORDER BY name")
                .param(mark)
                .query((row, n) -> unmarked(row.getString(1)))
                .list();
    }

    public String id(String name) {
        return moneyFixture
                .bean(JdbcClient.class)
                .sql("SELECT id::text FROM organisation WHERE name = ?")
                .param(name.replace("#", mark))
                .query(String.class)
                .single();
    }

    /** Each actor of the initiative with its status. */
    public List<String> participants() {
        return moneyFixture
                .get(moneyFixture.path() + "/actors")
                .path("items")
                .valueStream()
                .map(it -> unmarked(it.path("actor").path("name").asString()) + " "
                        + it.path("standing").asString())
                .toList();
    }

    public String unmarked(String text) {
        return text.replace(" " + mark, "");
    }

    /** Checks that the initiative and these organisations agree with the audit log. */
    public void assertNoAlarm(String... ids) {
        String stream = AuditStream.initiative(moneyFixture.stage.initiative()).name();
        assertThat(moneyFixture.bean(RecordCheck.class).findAll())
                .filteredOn(it -> it.stream().equals(stream) || Stream.of(ids).anyMatch(it.ids()::containsValue))
                .isEmpty();
    }
}
