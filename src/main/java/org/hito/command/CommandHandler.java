package org.hito.command;

import org.springframework.web.method.HandlerMethod;

/** A generated request handler. Interceptors that look for annotations on a controller use the command's class instead. */
public interface CommandHandler {

    CommandDefinition<?, ?> definition();

    /** The class whose annotations apply to a request: the command, or the hand-written controller. */
    static Class<?> declaringType(HandlerMethod handler) {
        return handler.getBean() instanceof CommandHandler generated
                ? generated.definition().type()
                : handler.getBeanType();
    }
}
