package org.hito.platform.file;

import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown if a file's extension or content is of an unsupported type (HTTP 415). */
public class WrongFileType extends ProblemException {

    public WrongFileType(String messageKey, Object... args) {
        super(messageKey, args);
    }

    @Override
    public String type() {
        return "wrong-file-type";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.UNSUPPORTED_MEDIA_TYPE;
    }
}
