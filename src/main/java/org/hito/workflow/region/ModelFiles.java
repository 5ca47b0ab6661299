package org.hito.workflow.region;

import java.util.Optional;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A process, table or form is stored in a file that is named after its id. */
public final class ModelFiles {

    private ModelFiles() {}

    public static String id(String file) {
        return StringUtils.stripFilenameExtension(file.substring(file.lastIndexOf('/') + 1));
    }

    /** The path of a form, spelled like its id if the two differ only in capitals. Any other path is returned as it is. */
    public static String spelledLikeId(String file, byte[] content) {
        return Optional.of(content)
                .filter(it -> file.endsWith(".form"))
                .flatMap(ModelFiles::formId)
                .filter(id(file)::equalsIgnoreCase)
                .map(id -> file.substring(0, file.lastIndexOf('/') + 1) + id + ".form")
                .orElse(file);
    }

    /** Empty for a malformed form, which the check reports later. */
    public static Optional<String> formId(byte[] content) {
        try {
            return JsonMapper.shared().readTree(content).path("id").stringValueOpt();
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }
}
