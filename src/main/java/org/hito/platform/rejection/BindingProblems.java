package org.hito.platform.rejection;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.util.ClassUtils;
import org.springframework.validation.BindException;
import org.springframework.validation.FieldError;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the error response for a request parameter or JSON field that could not be converted. It names the field and the
 * expected type.
 */
final class BindingProblems {

    private BindingProblems() {}

    /** Null if the failure does not concern a named parameter. */
    static @Nullable Problem ofParameter(Throwable failure) {
        if (failure instanceof MethodArgumentTypeMismatchException mismatch) {
            return wrongType(ProblemMapper.ofStatus(400), mismatch.getName(), mismatch.getRequiredType());
        }
        if (failure instanceof MissingServletRequestParameterException missing) {
            return ProblemMapper.ofStatus(400).withMessage("problem.parameter-missing", missing.getParameterName());
        }
        FieldError error = failure instanceof BindException binding ? binding.getFieldError() : null;
        return error != null && error.contains(TypeMismatchException.class)
                ? wrongType(
                        ProblemMapper.ofStatus(400),
                        error.getField(),
                        error.unwrap(TypeMismatchException.class).getRequiredType())
                : null;
    }

    static Problem ofBody(HttpMessageNotReadableException unreadable) {
        Problem malformed = Problem.of("malformed", 400);
        return unreadable.getCause() instanceof MismatchedInputException mismatch
                        && !mismatch.getPath().isEmpty()
                ? wrongType(malformed, path(mismatch), mismatch.getTargetType())
                : malformed;
    }

    /** In the notation of form errors, such as {@code seats[2].name}. */
    private static String path(MismatchedInputException mismatch) {
        return mismatch.getPath().stream()
                .map(it -> it.getPropertyName() == null ? "[" + it.getIndex() + "]" : "." + it.getPropertyName())
                .collect(Collectors.joining())
                .replaceFirst("^\\.", "");
    }

    private static Problem wrongType(Problem problem, String name, @Nullable Class<?> required) {
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(required == null ? Object.class : required);
        if (type.isEnum()) {
            String options =
                    Stream.of(type.getEnumConstants()).map(String::valueOf).collect(Collectors.joining(", "));
            return problem.withMessage("problem.needs-option", name, options);
        }
        return problem.withMessage(messageKey(type), name);
    }

    private static String messageKey(Class<?> type) {
        if (type == LocalDate.class) {
            return "problem.bad-day";
        }
        if (type == Integer.class || type == Long.class) {
            return "problem.needs-integer";
        }
        if (Number.class.isAssignableFrom(type)) {
            return "problem.needs-number";
        }
        if (type == Boolean.class) {
            return "problem.needs-boolean";
        }
        if (type == String.class) {
            return "problem.needs-text";
        }
        if (type == UUID.class) {
            return "problem.needs-id";
        }
        if (type.isArray() || Collection.class.isAssignableFrom(type)) {
            return "problem.needs-list";
        }
        return type.isRecord() || type == ObjectNode.class || Map.class.isAssignableFrom(type)
                ? "problem.needs-object"
                : "problem.needs-other-value";
    }
}
