package org.hito.command;

import java.util.List;
import java.util.Set;
import org.hito.platform.idempotency.HandlerTraits;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;

/**
 * Supplies the idempotency check with the input parameters of each request handler, and says whether the handler is exempt
 * from the check.
 */
@Component
class DeclaredHandlerTraits implements HandlerTraits {

    private static final Set<NotACommand.Reason> ALWAYS_RUN =
            Set.of(NotACommand.Reason.SIGN_IN, NotACommand.Reason.FORM_SUPPORT, NotACommand.Reason.READ_ONLY);

    @Override
    public List<MethodParameter> inputs(HandlerMethod handler) {
        return handler.getBean() instanceof CommandHandler generated
                        && generated.definition().command() instanceof InputCommand
                ? List.of(InputReader.parameter(generated.definition()))
                : List.of(handler.getMethodParameters());
    }

    @Override
    public boolean alwaysRuns(HandlerMethod handler) {
        NotACommand onMethod = handler.getMethodAnnotation(NotACommand.class);
        NotACommand exemption =
                onMethod != null ? onMethod : handler.getBeanType().getAnnotation(NotACommand.class);
        return exemption != null && ALWAYS_RUN.contains(exemption.value());
    }
}
