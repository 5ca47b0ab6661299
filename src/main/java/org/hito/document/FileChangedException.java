package org.hito.document;

import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown if a file's content no longer matches the recorded hash, so it is not served. */
public class FileChangedException extends ProblemException {

    FileChangedException(String name) {
        this("problem.file-changed", name);
    }

    protected FileChangedException(String code, Object name) {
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
