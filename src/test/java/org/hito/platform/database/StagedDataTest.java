package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedDataTest {

    @TempDir
    Path data;

    @Test
    void anInterruptedRestoreOfAnExternalDatabaseStopsTheStart() throws IOException {
        Path staging = new StagedData(data).begin();

        assertThatThrownBy(() -> StagedData.resumeIn(data))
                .hasMessageContainingAll("A restore has not finished", staging.toString());
    }

    @Test
    void aRestoreThatOnlyHadToMoveItsFilesIsCompleted() throws IOException {
        Path staging = new StagedData(data).begin();
        Files.createDirectory(staging.resolve("checkpoints"));
        Files.writeString(staging.resolve("complete"), "before");

        StagedData.resumeIn(data);

        assertThat(data.resolve("checkpoints")).isDirectory();
        assertThat(staging).doesNotExist();
    }
}
