package org.hito.operation.year;

import org.hito.document.FileChangedException;

/** Thrown if a frozen plan or report is missing or no longer matches what a body was given. */
class YearDocumentChanged extends FileChangedException {

    private YearDocumentChanged(String code, String name) {
        super(code, name);
    }

    static YearDocumentChanged gone(String name) {
        return new YearDocumentChanged("problem.year-paper-gone", name);
    }

    static YearDocumentChanged unreadable(String name) {
        return new YearDocumentChanged("problem.year-paper-unreadable", name);
    }
}
