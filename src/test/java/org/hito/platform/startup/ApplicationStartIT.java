package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.hito.HitoApplication;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the messages that an operator gets when the application cannot start. {@code JarIT} covers a first start, and
 * {@code KilledApplicationIT} an orderly shutdown.
 */
@AtDepth(Depth.THOROUGH)
class ApplicationStartIT {

    @TempDir
    Path folder;

    @Test
    void reportsADataFolderLockedByAnotherInstance() throws Exception {
        try (FileChannel file = FileChannel.open(
                        folder.resolve("hito.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = file.lock();
                ChildJvm copy = start("--hito.data-dir=" + folder)) {
            assertThat(refusal(copy)).contains("Another Hito is running on the data folder " + folder);
            assertThat(held.isValid()).isTrue();
        }
    }

    @Test
    void reportsAPortInUseBeforeCreatingTheDataFolder() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ChildJvm child = start(
                        "--server.port=" + taken.getLocalPort(),
                        "--server.address=127.0.0.1",
                        "--hito.data-dir=" + folder.resolve("data"))) {
            assertThat(refusal(child)).contains("Port " + taken.getLocalPort() + " is already taken");
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void usesTheConfiguredDatabaseInsteadOfTheEmbeddedOne() throws Exception {
        TestPostgres.Database database = TestPostgres.fresh();
        try (ChildJvm child = start(
                "--hito.data-dir=" + folder,
                "--spring.datasource.url=" + database.url(),
                "--spring.datasource.username=" + database.owner(),
                "--spring.datasource.password=" + database.ownerPassword())) {
            child.awaitLine("Hito connects to the database as " + database.owner() + ", the owner of its tables");
        }
        assertThat(folder.resolve("postgres")).doesNotExist();
    }

    @Test
    void saysThatAPasswordIsWrong() throws Exception {
        TestPostgres.Database database = TestPostgres.empty();
        try (ChildJvm child = start(
                "--hito.data-dir=" + folder,
                "--spring.datasource.url=" + database.url(),
                "--spring.datasource.username=" + database.application(),
                "--spring.datasource.password=wrong")) {
            assertThat(refusal(child)).contains("The database refuses the user or its password");
        }
    }

    @Test
    void saysThatTheDataFolderCannotBeWritten() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "in the way");
        try (ChildJvm child = start("--hito.data-dir=" + file)) {
            assertThat(refusal(child)).contains("The data folder " + file + " cannot be written");
        }
    }

    private static ChildJvm start(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--spring.profiles.active=plain");
        if (all.stream().noneMatch(argument -> argument.startsWith("--server.port="))) {
            all.add("--server.port=0");
        }
        return ChildJvm.start(HitoApplication.class, all.toArray(String[]::new));
    }

    /** Returns the single error line of a failed start. */
    private static String refusal(ChildJvm child) throws Exception {
        List<String> output = child.awaitEnd()
                .lines()
                .filter(line -> !line.contains(" WARN ") && !line.contains("Hito is starting"))
                .toList();
        assertThat(child.exitCode()).isEqualTo(1);
        assertThat(output).singleElement().asString().contains("ERROR").contains("Hito did not start. ");
        return output.get(0);
    }
}
