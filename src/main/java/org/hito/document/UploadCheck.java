package org.hito.document;

import org.hito.platform.PlausibilityWarnings;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.web.RequestPaths;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;

/**
 * Decides whether an upload may be stored. Pages refuse a damaged PDF. The API has always accepted one, so it still does,
 * with a warning.
 */
@Component
public class UploadCheck {

    /** For the operations that store an upload. */
    public static final String API_DESCRIPTION = "Accepts PDF, images, office files, CSV, TXT, XML, ZIP and EML."
            + " Every file inside another passes the same check."
            + " A PDF that cannot be parsed is stored with the warning `DAMAGED_PDF`.";

    private final FileCheck check;
    private final PlausibilityWarnings warnings;

    UploadCheck(FileCheck check, PlausibilityWarnings warnings) {
        this.check = check;
        this.warnings = warnings;
    }

    /** @param content must return a new stream on each call */
    public CheckedFile accept(String fileName, InputStreamSource content) {
        CheckedFile file = check.accept(fileName, content);
        if (file.damaged()) {
            if (RequestPaths.isPageRequest()) {
                throw new WrongFileType(OfficeFileValidator.OTHER, file.name());
            }
            warnings.raise("DAMAGED_PDF", file.name());
        }
        return file;
    }
}
