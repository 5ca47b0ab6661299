package org.hito.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.HitoApplication;
import org.hito.HitoCommandLine;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PeopleRegister.NewPerson;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.util.FileSystemUtils;

/** Checks that restoring an earlier backup does not bring back erased personal data. */
@HitoTest
@AtDepth(Depth.THOROUGH)
class ErasureAfterRestoreIT {

    @TempDir
    Path folder;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    PeopleRegister register;

    @Autowired
    Environment environment;

    private final String mark = UUID.randomUUID().toString().substring(0, 8);

    @Test
    void personRestoredFromABackupIsErasedAgainAndListedForAuditors() throws Exception {
        String auditor = as.bearer("auditor");
        UUID person = community.as(
                as.view("admin").id(),
                () -> register.add(new NewPerson(
                        "rosa-" + mark, "Rosa Elena " + mark, "rosa." + mark + "@example.org", Set.of())));
        TestPostgres.Database now = new TestPostgres.Database(
                environment.getRequiredProperty("spring.datasource.url"),
                environment.getRequiredProperty("spring.flyway.user"),
                environment.getRequiredProperty("spring.flyway.password"),
                environment.getRequiredProperty("spring.datasource.username"),
                environment.getRequiredProperty("spring.datasource.password"));
        Path data = Path.of(environment.getRequiredProperty("hito.data-dir"));
        typed(now, data, "backup", folder.resolve("backups"));
        Answer.of(
                mvc,
                204,
                post("/api/people/" + person + "/erasure")
                        .contentType("application/json")
                        .content("{\"ground\":\"REQUEST\"}")
                        .with(as.person("admin")));
        Path kept = folder.resolve("data");
        FileSystemUtils.copyRecursively(data, kept);

        TestPostgres.Database restored = TestPostgres.empty();
        typed(restored, kept, "restore", only(folder.resolve("backups")));
        assertThat(places(restored)).as("the backup knows the person").isNotEmpty();
        try (ConfigurableApplicationContext again = start(restored, kept)) {
            assertThat(places(restored)).isEmpty();
            String retention = get(again, "/api/retention", auditor);
            assertThat(JsonPath.<List<String>>read(retention, "$.erased[*].id")).contains(person.toString());
        }
    }

    /** Returns the places that contain the person's data, in current or earlier row versions. */
    private List<String> places(TestPostgres.Database database) throws Exception {
        try (Connection owner = database.asOwner()) {
            return JdbcClient.create(new SingleConnectionDataSource(owner, true))
                    .sql("SELECT display_name FROM person WHERE display_name LIKE '%' || :mark || '%'"
                            + " UNION ALL SELECT name FROM keeping_look(:mark)")
                    .param("mark", mark)
                    .query(String.class)
                    .list();
        }
    }

    private static String get(ConfigurableApplicationContext application, String path, String bearer) throws Exception {
        String port = application.getEnvironment().getProperty("local.server.port");
        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                                .header("Authorization", bearer)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    private static ConfigurableApplicationContext start(TestPostgres.Database database, Path data) {
        return new SpringApplicationBuilder(HitoApplication.class)
                .profiles("test")
                .run(Stream.concat(
                                named(database, data),
                                Stream.of("--server.port=0", "--camunda.bpm.job-execution.enabled=false"))
                        .toArray(String[]::new));
    }

    private static void typed(TestPostgres.Database database, Path data, String command, Path named) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(said);
        int status = HitoCommandLine.run(
                        screen,
                        screen,
                        Stream.concat(Stream.of(command, named.toString()), named(database, data))
                                .toArray(String[]::new))
                .orElseThrow();
        // 3: restored, with rows that the test has stored without audit entries
        assertThat(status).as(said.toString()).isIn(0, 3);
    }

    private static Stream<String> named(TestPostgres.Database database, Path data) {
        return Stream.of(
                "--spring.datasource.url=" + database.url(),
                "--spring.datasource.username=" + database.application(),
                "--spring.datasource.password=" + database.applicationPassword(),
                "--spring.flyway.url=" + database.url(),
                "--spring.flyway.user=" + database.owner(),
                "--spring.flyway.password=" + database.ownerPassword(),
                "--hito.data-dir=" + data);
    }

    private static Path only(Path there) throws Exception {
        try (Stream<Path> files = Files.list(there)) {
            return files.findFirst().orElseThrow();
        }
    }
}
