package org.hito.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the counts that {@code test-report.mjs} prints at the end of a build. */
class BuildReportTest {

    private static final String BUILD = "20270301100000";
    private static final String DURING_THE_BUILD = "2027-03-01T10:04:00.250Z";
    private static final String BEFORE_THE_BUILD = "2027-03-01T09:59:59.999Z";
    private static final String PASSED = "<testcase name=\"passes\"/>";

    @TempDir
    Path project;

    @Test
    void countsWhatRanAndWhatEachDeeperBuildAdds() throws Exception {
        writeReport("surefire", "TallyTest", DURING_THE_BUILD, PASSED + PASSED + leftTo(Depth.CI));
        writeReport("failsafe", "CrawlIT", DURING_THE_BUILD, leftTo(Depth.CI) + leftTo(Depth.THOROUGH));

        assertThat(output())
                .contains(
                        "This build ran 2 tests, and left 3 test methods to other depths.",
                        "2 need: CI=true mvn verify",
                        "1 need: mvn verify -Pthorough");
    }

    @Test
    void ignoresTheReportsOfAnEarlierBuild() throws Exception {
        writeReport("surefire", "TallyTest", DURING_THE_BUILD, PASSED);
        writeReport("surefire", "LedgerTest", BEFORE_THE_BUILD, PASSED);
        writeReport("failsafe", "CrawlIT", BEFORE_THE_BUILD, leftTo(Depth.CI));

        assertThat(output())
                .contains("TallyTest", "This build ran 1 tests, and left 0 test methods to other depths.")
                .doesNotContain("LedgerTest");
    }

    private static String leftTo(Depth depth) {
        return "<testcase name=\"slow\"><skipped message=\"Runs at depth %s\"/></testcase>".formatted(depth);
    }

    private void writeReport(String plugin, String testClass, String start, String cases) throws IOException {
        Path folder = Files.createDirectories(project.resolve("target/" + plugin + "-reports"));
        Files.writeString(
                folder.resolve("TEST-" + testClass + ".xml"),
                "<testsuite name=\"%s\" time=\"2.0\" timestamp=\"%s\"><properties/>%s</testsuite>"
                        .formatted(testClass, start, cases));
    }

    private String output() throws IOException, InterruptedException {
        Path script = Path.of("src/build/test-report.mjs").toAbsolutePath();
        Process node = new ProcessBuilder("node", script.toString(), BUILD)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
        return output;
    }
}
