package org.hito.platform.file;

import java.text.Normalizer;
import org.hito.platform.problem.BadInput;

/** Cleans the names of uploaded files. */
public final class FileNames {

    private static final int MAX_NAME = 200;

    private FileNames() {}

    /**
     * Returns the last part of the path, without control characters and characters that are unsafe in file systems or HTTP
     * headers.
     */
    public static String safe(String fileName) {
        String base = fileName.substring(Math.max(fileName.lastIndexOf('/'), fileName.lastIndexOf('\\')) + 1);
        String clean = Normalizer.normalize(base, Normalizer.Form.NFC)
                .replaceAll("[\\p{Cntrl}\\p{Cf}:*?\"<>|]", "_")
                .strip();
        if (clean.isEmpty() || clean.startsWith(".")) {
            throw new BadInput("problem.file-name");
        }
        return clean.length() <= MAX_NAME ? clean : clean.substring(clean.length() - MAX_NAME);
    }
}
