package org.hito.briefing.pack;

import org.jspecify.annotations.Nullable;

/**
 * A document of an agenda item in a meeting pack (the PDF for a council session). Either it is included as {@code part}, or
 * {@code omission} says why it is only linked.
 */
record PackDocument(
        String name,
        String path,
        @Nullable PdfPart part,
        @Nullable Omission omission) {

    public enum Omission {
        NOT_PDF,
        ENCRYPTED,
        UNREADABLE,
        FILLED_IN,
        TOO_LARGE,
        CHANGED,
        RESTRICTED,
        ONLINE
    }

    static PackDocument included(PdfPart part, String path) {
        return new PackDocument(part.title(), path, part, null);
    }

    static PackDocument linked(String name, String path, Omission why) {
        return new PackDocument(name, path, null, why);
    }

    public int pages() {
        return part == null ? 0 : part.pages();
    }
}
