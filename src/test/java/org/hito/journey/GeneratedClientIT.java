package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.hito.platform.SystemTime;
import org.hito.platform.outbound.AddressGuard;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.PrivateAddresses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Generates a TypeScript client from the served OpenAPI document, and runs the examples of {@code integration.md} with it. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class GeneratedClientIT {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    AddressGuard guard;

    @TempDir
    Path folder;

    @AfterEach
    void blockPrivateAddresses() {
        PrivateAddresses.allow(guard, false);
    }

    @Test
    void theClientPassesAMilestoneAndTheGuideReadsItsRowAndEvent() throws Exception {
        node(Path.of("src/test/clients/typescript/compile.mjs"));

        String id = node(folder.resolve("first-milestone.js")).strip();

        JsonNode initiative = new ApiClient(port, as)
                .get("director", "/api/initiatives/" + id)
                .must(200)
                .body();
        assertThat(initiative.at("/milestones/0/status").asString()).isEqualTo("APPROVED");
        assertThat(initiative.path("phase").asString()).isEqualTo("STRATEGY");

        PrivateAddresses.allow(guard, true);
        assertThat(node(folder.resolve("example.js")))
                .contains("Initiative: " + initiative.path("name").asString())
                .contains("Registered once: true", "Move to La Ceja: 200", "Move to Marinilla: 412")
                .containsPattern("Event: hito.milestone.approved .*" + id)
                .containsPattern("Verified: .*hito.webhook.test")
                .contains("Removed: true");
    }

    /** Runs a script to its end and returns its standard output. */
    private String node(Path script) throws Exception {
        Path output = folder.resolve("output.txt");
        Path errors = folder.resolve("errors.txt");
        ProcessBuilder builder = new ProcessBuilder(
                        "node",
                        "--import",
                        Path.of("src/test/clients/test-clock.mjs").toUri().toString(),
                        script.toAbsolutePath().toString())
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        builder.environment().put("HITO_URL", "http://127.0.0.1:" + port);
        builder.environment()
                .put("HITO_SHIFT", String.valueOf(SystemTime.shift().toMillis()));
        builder.environment().remove("FORCE_COLOR");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("%s ends", script)
                    .isTrue();
            assertThat(process.exitValue()).as("%s", Files.readString(errors)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
