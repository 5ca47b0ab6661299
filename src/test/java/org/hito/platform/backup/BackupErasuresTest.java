package org.hito.platform.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupErasuresTest {

    @TempDir
    Path backups;

    @TempDir
    Path data;

    @Test
    void anOlderBackupGetsTheErasuresOfNewerOnesBesideIt() throws IOException {
        Path older = backup("monday.zip", "ana\n");
        backup("friday.zip", "ana\nluis\n");
        Files.writeString(backups.resolve("damaged.zip"), "no archive");

        BackupErasures.unpack(older, data);
        BackupErasures.unpack(older, data);

        assertThat(Files.readAllLines(data.resolve(BackupFile.ERASURES))).containsExactly("ana", "luis");
    }

    @Test
    void theDataFoldersOwnListIsKeptAndCompleted() throws IOException {
        Files.writeString(data.resolve(BackupFile.ERASURES), "marta\n");

        BackupErasures.unpack(backup("monday.zip", "ana\n"), data);

        assertThat(Files.readAllLines(data.resolve(BackupFile.ERASURES))).containsExactly("marta", "ana");
    }

    private Path backup(String name, String erasures) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(backups.resolve(name)))) {
            zip.putNextEntry(new ZipEntry(BackupFile.ERASURES));
            zip.write(erasures.getBytes(StandardCharsets.UTF_8));
        }
        return backups.resolve(name);
    }
}
