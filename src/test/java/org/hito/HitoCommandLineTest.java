package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command line: which arguments start the server, and the output and exit code of all others. */
class HitoCommandLineTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--",
                "start --server.port=8090",
                "--server.port=8090 --spring.profiles.active=own",
                "--debug --trace=false",
                "--hito.projects.gates-by-two --hito.community=backup",
                "--spring.datasource.url=jdbc:postgresql://localhost/hito?ssl=true"
            })
    void settingsAloneStartTheServer(String line) {
        assertThat(run(line.split(" ", -1))).isEmpty();
        assertThat(out.toString() + err).isEmpty();
    }

    @Test
    void aSettingWithoutItsFullNameIsPassedOnWithAWarning() {
        assertThat(run("--db-password=secret")).isEmpty();
        assertThat(err.toString()).contains("--db-password is not a setting").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "help", "--server.port=8090 --help"})
    void helpListsCommandsSettingsAndExitCodes(String line) {
        assertThat(run(line.split(" ", -1))).hasValue(0);
        assertThat(out.toString())
                .contains("backup", "check", "restore", "join", "check-models", "--hito.data-dir", "Exit codes");
    }

    @ParameterizedTest
    @CsvSource({
        "--version, Hito unreleased",
        "-V, Hito unreleased",
        "restore --help, The backup",
        "help backup, Where the backup is written",
        "start --help, Start the server"
    })
    void informationGoesToStandardOutput(String line, String expected) {
        assertThat(run(line.split(" ", -1))).hasValue(0);
        assertThat(out.toString()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "bakup b, Did you mean 'backup'?",
                "--hito.data-dir=x bakup b, Unknown command: 'bakup'",
                "--verison, Unknown option",
                "-Dserver.port=1, Unknown option",
                "--server.port 8090, --name=value",
                "--replace, belongs to a restore",
                "--live, --live belongs to a restore",
                "backup, FOLDER",
                "check-models, FOLDER",
                "restore a b, Unexpected argument: 'b'",
                "restore a --replcae, Did you mean '--replace'?",
                "join data, Unexpected argument: 'data'"
            })
    void invalidArgumentsPrintAnErrorAndExitWithCodeTwo(String line, String expected) {
        assertThat(run(line.split(" ", -1))).hasValue(2);
        assertThat(err.toString()).contains(expected);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void settingsMayPrecedeTheCommand() {
        assertThat(run(
                        "--hito.data-dir=" + folder,
                        "backup",
                        folder.resolve("b").toString()))
                .hasValue(1);
        assertThat(err.toString()).contains("There are no data in " + folder);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void checkModelsReportsAFaultWithExitCodeOne() {
        assertThat(run("check-models", folder.resolve("nowhere").toString())).hasValue(1);
        assertThat(out.toString()).contains("is not a folder");
    }

    private OptionalInt run(String... arguments) {
        return HitoCommandLine.run(new PrintStream(out, true), new PrintStream(err, true), arguments);
    }
}
