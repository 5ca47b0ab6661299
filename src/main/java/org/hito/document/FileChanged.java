package org.hito.document;

import org.hito.platform.ProblemException;
import org.springframework.http.HttpStatus;

/** A file is no longer what is on record, so it is handed to nobody as that. */
public class FileChanged extends ProblemException {

    FileChanged(String name) {
        this("problem.file-changed", name);
    }

    protected FileChanged(String code, Object name) {
        super(code, name);
    }

    @Override
    public String type() {
        return "file-changed";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }
}
