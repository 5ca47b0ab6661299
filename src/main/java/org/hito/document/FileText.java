package org.hito.document;

import java.util.List;

/**
 * The text of an uploaded file.
 *
 * @param pages the pages of a PDF, the slides of a presentation, or else pieces of about a page
 */
public record FileText(State state, List<String> pages) {

    /** The sentence on the file's page is {@code document.text.<NAME>}. */
    public enum State {
        /** It has not been tried yet. */
        WAITING,
        READ,
        /** Only its beginning was within the limits. */
        PARTIAL,
        /** It has no text, as with a scan. */
        EMPTY,
        /** Text is not read from files of its type. */
        UNSUPPORTED,
        /** It is damaged or too large, or the attempt has not ended. */
        FAILED
    }

    static FileText without(State state) {
        return new FileText(state, List.of());
    }

    /** The message key that names a page of such a file by its number. */
    public static String pageKey(DocumentView file) {
        return "document.text."
                + (file.mediaType().equals(FileType.PDF.mediaType)
                        ? "page"
                        : file.mediaType().equals(FileType.PPTX.mediaType) ? "slide" : "part");
    }
}
