package org.hito.platform.rejection;

import org.apache.tomcat.util.http.InvalidParameterException;
import org.apache.tomcat.util.http.fileupload.impl.FileCountLimitExceededException;
import org.apache.tomcat.util.http.fileupload.impl.FileSizeLimitExceededException;
import org.apache.tomcat.util.http.fileupload.impl.SizeException;
import org.apache.tomcat.util.http.fileupload.impl.SizeLimitExceededException;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.servlet.UploadLimits;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;
import org.springframework.web.multipart.MaxUploadSizeExceededException;

/**
 * Adds to an error response a message that says which size limit a form or an upload exceeded. Spring reports all of
 * Tomcat's limits as the same error.
 */
@Component
class SizeLimitMessages {

    private final DataSize maxRequest;
    private final DataSize maxFormText;
    private final int maxParameters;
    private final UploadLimits uploads;

    SizeLimitMessages(
            @Value("${spring.servlet.multipart.max-request-size}") DataSize maxRequest,
            @Value("${server.tomcat.max-http-form-post-size:2MB}") DataSize maxFormText,
            @Value("${server.tomcat.max-parameter-count}") int maxParameters,
            UploadLimits uploads) {
        this.uploads = uploads;
        this.maxRequest = maxRequest;
        this.maxFormText = maxFormText;
        this.maxParameters = maxParameters;
    }

    /** The problem with a message that names the exceeded limit, or unchanged if the failure concerns none. */
    Problem named(Problem problem, @Nullable Throwable failure) {
        Problem named = problem;
        // the innermost cause is the most specific
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            named = byCause(named, cause);
        }
        return named;
    }

    private Problem byCause(Problem problem, Throwable cause) {
        if (cause instanceof SizeException size && uploads.isLargeLimit(size.getPermittedSize())) {
            return problem.withMessage("problem.large-upload-too-large", uploads.largeMegabytes());
        }
        if (cause instanceof FileSizeLimitExceededException file) {
            return problem.withMessage("problem.file-too-large", TooLarge.megabytes(file.getPermittedSize()));
        }
        if (cause instanceof SizeLimitExceededException size) {
            return size.getPermittedSize() == maxRequest.toBytes()
                    ? problem.withMessage("problem.files-too-large", TooLarge.megabytes(size.getPermittedSize()))
                    : problem.withMessage("problem.part-header-too-large", size.getPermittedSize());
        }
        if (cause instanceof FileCountLimitExceededException parts) {
            return problem.withMessage("problem.too-many-fields", parts.getLimit());
        }
        if (cause instanceof InvalidParameterException parameter && isParameterCount(parameter)) {
            return problem.withMessage("problem.too-many-fields", maxParameters);
        }
        // the limit on the text of a form is the only one that has no cause of its own
        if (cause instanceof MaxUploadSizeExceededException
                || cause instanceof InvalidParameterException invalid && invalid.getErrorCode() == 413) {
            return problem.withMessage("problem.body-too-large", TooLarge.megabytes(maxFormText.toBytes()));
        }
        return problem;
    }

    /** Tomcat has no exception type for this limit. Its message, in any language, has the limit as its only number. */
    private boolean isParameterCount(InvalidParameterException failure) {
        return String.valueOf(failure.getMessage()).replaceAll("\\D", "").equals(String.valueOf(maxParameters));
    }
}
