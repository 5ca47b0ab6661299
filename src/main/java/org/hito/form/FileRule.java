package org.hito.form;

import java.util.Arrays;
import java.util.List;

/** The constraints of a file field: an HTML {@code accept} list (empty for any type), and whether it takes several files. */
public record FileRule(String accept, boolean multiple) {
    /** The maximum number of files in any file field. */
    public static final int MAX_FILES = 50;

    /** The extensions of every type of evidence. */
    public static final String ANY_EVIDENCE =
            ".pdf,.docx,.xlsx,.pptx,.odt,.ods,.odp,.csv,.txt,.png,.jpg,.jpeg,.jfif,.heic,.heif,.webp,.xml,.zip,.eml";

    /** The types of the first release, which deployed forms and their regional copies still list. */
    private static final List<String> FIRST_RELEASE =
            List.of(".pdf", ".docx", ".xlsx", ".pptx", ".odt", ".ods", ".csv", ".txt", ".png", ".jpg", ".jpeg");

    /** Whether a list named every type when it was written. A narrower list is its author's choice. */
    static boolean meansAnyEvidence(String accept) {
        return Arrays.stream(accept.split(",")).map(String::strip).toList().containsAll(FIRST_RELEASE);
    }

    int max() {
        return multiple ? MAX_FILES : 1;
    }
}
