package org.hito.operation.year;

import org.hito.document.FileChangedException;

/** Thrown if a frozen plan or report is missing or no longer matches what a body was given. */
class PaperChanged extends FileChangedException {

    private PaperChanged(String code, String name) {
        super(code, name);
    }

    static PaperChanged gone(String name) {
        return new PaperChanged("problem.year-paper-gone", name);
    }

    static PaperChanged unreadable(String name) {
        return new PaperChanged("problem.year-paper-unreadable", name);
    }
}
