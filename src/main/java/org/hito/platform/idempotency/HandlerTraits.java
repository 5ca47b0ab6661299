package org.hito.platform.idempotency;

import java.util.List;
import org.springframework.core.MethodParameter;
import org.springframework.web.method.HandlerMethod;

/**
 * Describes a controller method for the duplicate request check: which parameters are its input, and whether it must run
 * even for a repeated request. Both follow from the command declarations.
 */
public interface HandlerTraits {

    /** The parameters through which the handler or its command receives input. */
    List<MethodParameter> inputs(HandlerMethod handler);

    /** Whether a page's handler must run for every request, as for previews, drafts and signing in. */
    boolean alwaysRuns(HandlerMethod handler);
}
