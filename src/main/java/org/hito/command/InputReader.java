package org.hito.command;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.ServletRequestDataBinder;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestResponseBodyMethodProcessor;
import tools.jackson.databind.json.JsonMapper;

/** Reads a command's input with the same converters and errors as a controller's {@code @RequestBody}. */
@Component
class InputReader {

    private static final Method EXECUTE =
            ClassUtils.getMethod(InputCommand.class, "execute", Object.class, Object.class, InputCheck.class);

    private final BodyReader bodies;
    private final ConversionService conversions;
    private final JsonMapper json;

    InputReader(
            RequestMappingHandlerAdapter adapter,
            List<RequestBodyAdvice> advice,
            @Qualifier("mvcConversionService") ConversionService conversions,
            JsonMapper json) {
        this.bodies = new BodyReader(adapter.getMessageConverters(), List.<Object>copyOf(advice));
        this.conversions = conversions;
        this.json = json;
    }

    /** The input parameter of an input command, with its type resolved. */
    static MethodParameter parameter(CommandDefinition<?, ?> definition) {
        return new MethodParameter(EXECUTE, 1).withContainingClass(definition.type());
    }

    Object fromBody(CommandDefinition<?, ?> definition, HttpServletRequest request)
            throws IOException, ServletException {
        if (!(definition.command() instanceof InputCommand)) {
            return None.NONE;
        }
        MethodParameter parameter = parameter(definition);
        Object body = bodies.read(request, parameter);
        if (body != null) {
            return body;
        }
        if (!definition.route().optionalBody()) {
            throw new HttpMessageNotReadableException("The body is missing", new ServletServerHttpRequest(request));
        }
        return json.treeToValue(json.createObjectNode(), parameter.getParameterType());
    }

    Object fromPage(CommandDefinition<?, ?> definition, Target target, HttpServletRequest request) {
        if (!(definition.command() instanceof InputCommand<?, ?, ?> command)) {
            return None.NONE;
        }
        Object custom = command.fromPage(target);
        if (custom != null) {
            return InputValues.cleaned(custom);
        }
        ServletRequestDataBinder binder = new ServletRequestDataBinder(null);
        binder.setConversionService(conversions);
        binder.setTargetType(ResolvableType.forClass(parameter(definition).getParameterType()));
        binder.construct(request);
        Object bound = binder.getTarget();
        if (bound == null || binder.getBindingResult().hasErrors()) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
        }
        return InputValues.cleaned(bound);
    }

    private static final class BodyReader extends RequestResponseBodyMethodProcessor {

        BodyReader(List<HttpMessageConverter<?>> converters, List<Object> advice) {
            super(converters, advice);
        }

        @Nullable
        Object read(HttpServletRequest request, MethodParameter parameter) throws IOException, ServletException {
            return readWithMessageConverters(new ServletWebRequest(request), parameter, parameter.getParameterType());
        }
    }
}
