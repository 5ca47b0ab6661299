package org.hito.platform.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.springframework.core.io.InputStreamSource;

/** Detects Office files in the format used before 2007, which also wraps newer password-protected files. */
public final class LegacyOfficeDetector {

    public static final String REFUSED = "problem.file-old-office";

    private static final byte[] START = {
        (byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0, (byte) 0xa1, (byte) 0xb1, 0x1a, (byte) 0xe1
    };
    private static final String LOCKED =
            new String("EncryptedPackage".getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1);

    private LegacyOfficeDetector() {}

    /** The message key of the reason to reject a file that is no ZIP archive. */
    public static String reason(InputStreamSource content) throws IOException {
        TextScan bytes = TextScan.ofBytes(content, List.of(LOCKED), List.of());
        if (!bytes.head().startsWith(new String(START, StandardCharsets.ISO_8859_1))) {
            return OfficeFileValidator.OTHER;
        }
        return bytes.contains(LOCKED) ? OfficeFileValidator.LOCKED : REFUSED;
    }
}
