package org.hito.project.document;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;

/**
 * An evidence file that was submitted to a council together with a project's description.
 *
 * @param use what it was attached to, in the submitter's language
 * @param size in bytes
 * @param sha256 hex
 */
@Schema(name = "SheetFile")
public record ProjectSheetFile(UUID id, String name, String use, long size, String sha256) {

    public String href() {
        return "/documents/" + id;
    }
}
