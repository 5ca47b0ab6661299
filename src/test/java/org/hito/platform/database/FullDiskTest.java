package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.unit.DataSize;

/** Tests what happens when the disk fills up. The test simulates the free space. */
@ExtendWith(OutputCaptureExtension.class)
class FullDiskTest {

    private final AtomicLong free = new AtomicLong(DataSize.ofGigabytes(5).toBytes());

    @Test
    void aDatabaseThatStoppedGoesOnWhenThereIsRoom(@TempDir Path folder, CapturedOutput output) throws Exception {
        try (EmbeddedDatabase database = EmbeddedDatabase.open(folder)) {
            DatabaseWatch watch = new DatabaseWatch(new DiskRoom(folder, DataSize.ofGigabytes(1), free::get), database);
            watch.look();
            assertThat(output).doesNotContain("free");

            free.set(DataSize.ofMegabytes(300).toBytes());
            watch.look();
            watch.look();
            assertThat(output).containsOnlyOnce("Only 300 MB are free on the disk of " + folder);

            free.set(0);
            new PostgresServer(programs(folder), folder.resolve("postgres"), EmbeddedDatabase.SETTINGS).stop();
            watch.look();
            watch.look();
            assertThat(database.listens()).isFalse();
            assertThat(output).containsOnlyOnce("The disk is full and the database has stopped");

            free.set(DataSize.ofGigabytes(5).toBytes());
            watch.look();
            try (Connection back = database.connect(EmbeddedDatabase.OWNER, EmbeddedDatabase.DATABASE)) {
                assertThat(back.isValid(5)).isTrue();
            }
            assertThat(output).contains("There is room again", "The embedded database has started again");
        }
    }

    private static PostgresPrograms programs(Path folder) throws Exception {
        Path place = folder.resolve("postgres");
        return new PostgresPrograms(PostgresBinaries.unpackInto(place.resolve("binaries")), place);
    }
}
