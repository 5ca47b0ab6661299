package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicLong;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.unit.DataSize;

/** Tests what happens when the disk fills up. The test simulates the free space. */
@ExtendWith(OutputCaptureExtension.class)
@AtDepth(Depth.CI)
class FullDiskTest {

    private final AtomicLong free = new AtomicLong(DataSize.ofGigabytes(5).toBytes());

    @Test
    void restartsTheStoppedDatabaseWhenDiskSpaceIsFreeAgain(@TempDir Path folder, CapturedOutput output)
            throws Exception {
        try (EmbeddedDatabase database = EmbeddedDatabase.open(folder)) {
            DatabaseWatchdog watch =
                    new DatabaseWatchdog(new DiskSpace(folder, DataSize.ofGigabytes(1), free::get), database);
            watch.check();
            assertThat(output).doesNotContain("free");

            free.set(DataSize.ofMegabytes(300).toBytes());
            watch.check();
            watch.check();
            assertThat(output).containsOnlyOnce("Only 300 MB are free on the disk of " + folder);

            free.set(0);
            new PostgresServer(programs(folder), folder.resolve("postgres"), EmbeddedDatabase.SETTINGS).stop();
            watch.check();
            watch.check();
            assertThat(database.listens()).isFalse();
            assertThat(output).containsOnlyOnce("The disk is full and the database has stopped");

            free.set(DataSize.ofGigabytes(5).toBytes());
            watch.check();
            try (Connection back = database.connect(EmbeddedDatabase.OWNER, EmbeddedDatabase.DATABASE)) {
                assertThat(back.isValid(5)).isTrue();
            }
            assertThat(output).contains("has enough free space again", "The embedded database has started again");
        }
    }

    private static PostgresPrograms programs(Path folder) throws Exception {
        Path place = folder.resolve("postgres");
        return new PostgresPrograms(PostgresBinaries.unpackInto(place.resolve("binaries")), place);
    }
}
