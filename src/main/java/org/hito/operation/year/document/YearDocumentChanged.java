package org.hito.operation.year.document;

import org.hito.document.FileChangedException;

/**
 * Thrown if the stored copy of an annual plan or report that a council received is missing or can no longer be parsed.
 */
public class YearDocumentChanged extends FileChangedException {

    private YearDocumentChanged(String code, String name) {
        super(code, name);
    }

    public static YearDocumentChanged gone(String name) {
        return new YearDocumentChanged("problem.year-paper-gone", name);
    }

    public static YearDocumentChanged unreadable(String name) {
        return new YearDocumentChanged("problem.year-paper-unreadable", name);
    }
}
