package org.hito.platform.database;

import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/** Measures the free space on the data folder's disk. Logs once when it becomes low and once when it recovers. */
@Component
public class DiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Path folder;
    private final DataSize enough;
    private final LongSupplier free;
    private boolean little;

    @Autowired
    DiskSpace(@Value("${hito.data-dir}") Path folder, @Value("${hito.disk-warning:1GB}") DataSize enough) {
        this(folder, enough, () -> free(folder.toAbsolutePath().toFile()));
    }

    DiskSpace(Path folder, DataSize enough, LongSupplier free) {
        this.folder = folder;
        this.enough = enough;
        this.free = free;
    }

    /** The folder may not exist yet. */
    private static long free(File folder) {
        File existing = folder;
        while (!existing.exists() && existing.getParentFile() != null) {
            existing = existing.getParentFile();
        }
        return existing.getUsableSpace();
    }

    public long freeMegabytes() {
        return DataSize.ofBytes(free.getAsLong()).toMegabytes();
    }

    public boolean isLittle() {
        return free.getAsLong() < enough.toBytes();
    }

    synchronized void check() {
        if (isLittle() != little) {
            little = !little;
            if (little) {
                LOG.warn(
                        "Only {} MB are free on the disk of {}. Free some space: Hito cannot save anything on a full disk.",
                        freeMegabytes(),
                        folder);
            } else {
                LOG.info("The disk of {} has enough free space again: {} MB", folder, freeMegabytes());
            }
        }
    }
}
