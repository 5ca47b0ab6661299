package org.hito.admin.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hito.journey.ApiClient;
import org.hito.platform.download.Csv;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the administrator's full data export is readable without Hito and contains no secrets. */
@DemoTest
@AtDepth(Depth.CI)
class FullDataExportTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Test
    void holdsEveryRecordAndFileButNoSecret() throws IOException, InterruptedException {
        jdbc.sql("INSERT INTO community_logo (name, content) VALUES ('taken.png', 'abc') ON CONFLICT DO NOTHING")
                .update();
        Map<String, byte[]> files = unzipped(new ApiClient(port, as).bytes("admin", "/api/community/export.zip"));

        JsonNode initiatives = JsonMapper.shared().readTree(files.get("json/initiative.json"));
        assertThat(initiatives)
                .hasSize(jdbc.sql("SELECT count(*) FROM initiative")
                        .query(Integer.class)
                        .single());
        assertThat(text(files, "csv/initiative.csv"))
                .contains(initiatives.get(0).path("name").asString());
        assertThat(JsonMapper.shared().readTree(files.get("format.json")).path("records"))
                .as("tables, of which some are empty")
                .anyMatch(it -> csv(files, it).lines().count() == 1)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(csv(files, it))
                        .startsWith("\ufeff"
                                + Csv.line(it.path("columns")
                                        .findValuesAsString("name")
                                        .toArray())));
        assertThat(text(files, "logos/taken.png")).isEqualTo("abc");
        assertThat(text(files, "csv/person.csv")).containsPattern("\"true\",\"\\d{4}-\\d\\d-\\d\\dT[^\"]+Z\"");
        assertThat(JsonMapper.shared().readTree(files.get("json/history.json"))).isNotEmpty();
        assertThat(files.keySet().stream().filter(it -> it.startsWith("files/")))
                .hasSize(jdbc.sql("SELECT count(*) FROM document")
                        .query(Integer.class)
                        .single());
        assertThat(text(files, "json/person.json")).contains("director").doesNotContain("password");
        assertThat(files.keySet())
                .contains("README.md", "format.json", "json/actor_contact.json")
                .noneMatch(
                        it -> it.contains("sealed_vote") || it.contains("access_token") || it.contains("inbox_draft"));
    }

    @Test
    void exportIsRestrictedToAdministratorsAndAudited() throws IOException, InterruptedException {
        ApiClient client = new ApiClient(port, as);
        client.get("director", "/api/community/export.zip").must(403);
        client.get("auditor", "/api/community/export.zip").must(403);

        long before = taken();
        client.bytes("admin", "/api/community/export.zip");

        assertThat(taken()).isEqualTo(before + 1);
    }

    private static String csv(Map<String, byte[]> files, JsonNode table) {
        return text(files, "csv/" + table.path("name").asString() + ".csv");
    }

    private long taken() {
        return jdbc.sql("SELECT count(*) FROM audit_entry WHERE event = 'community.exported'")
                .query(Long.class)
                .single();
    }

    private static String text(Map<String, byte[]> files, String name) {
        return new String(files.get(name), StandardCharsets.UTF_8);
    }

    private static Map<String, byte[]> unzipped(byte[] content) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(content))) {
            for (ZipEntry it = zip.getNextEntry(); it != null; it = zip.getNextEntry()) {
                files.put(it.getName(), zip.readAllBytes());
            }
        }
        return files;
    }
}
