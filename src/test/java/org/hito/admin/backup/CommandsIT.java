package org.hito.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.HitoCommandLine;
import org.hito.platform.backup.BackupFolder.StoredBackup;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.database.TestServer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.hito.testing.ValidatesResponses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the operator's command-line commands on a separate data folder. */
@ValidatesResponses
@AtDepth(Depth.THOROUGH)
class CommandsIT {

    @TempDir
    Path folder;

    private int status;

    @Test
    void backupCheckAndRestoreCommandsMoveAndRollBackAnInstallation() throws Exception {
        TestPostgres.Database elsewhere = TestPostgres.fresh();
        Path moved = folder.resolve("moved.zip");
        new TakeBackup(
                        new DatabaseOwnerCredentials(
                                elsewhere.url(), elsewhere.owner(), elsewhere.ownerPassword(), elsewhere.application()),
                        folder)
                .to(moved);

        assertThat(typed("backup", "backups")).contains("There are no data in");
        assertThat(status).isOne();
        assertThat(typed("restore", "moved.zip")).contains("are verified", "is not known here", "sends no mail");
        assertThat(status).isZero();
        assertThat(typed("restore", "moved.zip")).contains("is not empty", "--replace");
        assertThat(status).isOne();
        assertThat(typed("backup", "backups")).contains("holds everything as of");

        TestServer running = TestServer.startAsInProduction(folder.resolve("data"));
        try {
            assertThat(typed("backup", "while-running")).contains("holds everything as of");
            assertThat(typed("restore", "moved.zip", "--replace")).contains("Another Hito is running");
        } finally {
            running.stop();
        }
        String file = "while-running/" + only(folder.resolve("while-running"));
        assertThat(typed("check", file)).contains("can be restored", "matches its checkpoints");
        assertThat(typed("restore", file, "--replace", "--live"))
                .contains("and are lost: 0.", "The previous data are in", "is the live installation:");
        assertThat(status).isZero();
        assertThat(typed("hold-messages")).contains("sends no mail");
        assertThat(status).isZero();
        assertThat(typed("check", "data/hito.lock")).contains("is no backup of Hito");
    }

    @Test
    void retentionKeepsDailyWeeklyAndMonthlyBackups() {
        Instant now = Instant.parse("2026-12-20T07:00:00Z");
        List<StoredBackup> all = new ArrayList<>();
        for (int hours = 0; hours < 24 * 500; hours += 12) {
            all.add(new StoredBackup(folder.resolve(hours + ".zip"), now.minusSeconds(3600L * hours), 1));
        }
        List<?> gone = new BackupRetentionPolicy(java.time.ZoneOffset.UTC).superfluous(all);
        all.removeAll(gone);

        assertThat(all.subList(0, 7))
                .as("a week of days")
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.at()).isAfter(now.minusSeconds(3600 * 24 * 7)));
        assertThat(all).hasSizeBetween(20, 24);
        assertThat(all.get(all.size() - 1).at()).isBefore(now.minusSeconds(3600L * 24 * 320));
    }

    private static String only(Path there) throws Exception {
        try (Stream<Path> files = Files.list(there)) {
            return files.map(it -> it.getFileName().toString()).toList().get(0);
        }
    }

    private String typed(String command, String... more) {
        List<String> line = new ArrayList<>(List.of(command));
        for (String word : more) {
            line.add(word.startsWith("--") ? word : folder.resolve(word).toString());
        }
        line.add("--hito.data-dir=" + folder.resolve("data"));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(said);
        status =
                HitoCommandLine.run(screen, screen, line.toArray(String[]::new)).orElseThrow();
        return said.toString();
    }
}
