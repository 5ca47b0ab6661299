package org.hito.platform.file;

import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.io.InputStreamSource;

/** Estimates the size of a ZIP archive's directory before a reader loads all of it into memory. */
public final class ZipDirectory {

    private static final int ENTRY_SIGNATURE = 0x504b0102;

    /** The estimate includes the entries of archives that are stored inside this one. */
    public static final int MAX_ENTRIES = 20_000;

    private ZipDirectory() {}

    /** Counts the signatures of entries, because the number that an archive states may be false. */
    public static boolean isHuge(InputStreamSource archive) throws IOException {
        int entries = 0;
        int lastFour = 0;
        byte[] buffer = new byte[8192];
        try (InputStream in = archive.getInputStream()) {
            for (int read = in.read(buffer); read >= 0 && entries <= MAX_ENTRIES; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    lastFour = (lastFour << 8) | (buffer[i] & 0xff);
                    entries += lastFour == ENTRY_SIGNATURE ? 1 : 0;
                }
            }
        }
        return entries > MAX_ENTRIES;
    }
}
