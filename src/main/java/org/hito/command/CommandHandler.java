package org.hito.command;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.servlet.HandlerParameters;
import org.springframework.web.method.HandlerMethod;

/** A generated request handler. Interceptors that look for annotations on a controller use the command's class instead. */
public interface CommandHandler extends HandlerParameters.Declared {

    CommandDefinition<?, ?> definition();

    @Override
    default Set<String> queryParameters() {
        return Stream.of(definition().route().query())
                .map(it -> it.split("=", 2)[0])
                .collect(Collectors.toSet());
    }

    /** The class whose annotations apply to a request: the command, or the hand-written controller. */
    static Class<?> declaringType(HandlerMethod handler) {
        return handler.getBean() instanceof CommandHandler generated
                ? generated.definition().type()
                : handler.getBeanType();
    }
}
