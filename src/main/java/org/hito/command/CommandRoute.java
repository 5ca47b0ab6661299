package org.hito.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/**
 * Declares a {@link Command} as a bean and says where it is served. A path variable may name its type, as in
 * {@code {id:uuid}} or {@code {number:int}}; a value of another type is then a bad request. A variable such as
 * {@code {year:number}} is documented as an integer, but its {@link SubjectLoader} parses it and answers 404 if it is none.
 */
@Documented
@Component
@java.lang.annotation.Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface CommandRoute {

    /** The command's permanent name. The audit log uses it for rejected input, and a form command's form has this id. */
    String name();

    /** What the command does, in one sentence, for the OpenAPI document. */
    String summary();

    /** The path that the browser posts to. Empty if only the API offers the command. */
    String page() default "";

    /** The HTTP method and path of the API route. The default is {@code POST /api} followed by the page path. */
    String api() default "";

    /** The OpenAPI operation id. The default is the class name with a lower-case first letter. */
    String operation() default "";

    /** The API status on success. */
    HttpStatus status() default HttpStatus.OK;

    /** Whether an API call may omit the body. The input then has only null components. */
    boolean optionalBody() default false;

    /** Optional query parameters of the API route, which the {@link SubjectLoader} reads. {@code name=value} documents a default. */
    String[] query() default {};

    /** The entry in the subject's {@code may} list. Entries are sorted by {@code @Order}. */
    String may() default "";

    /** The message key that the page shows after success. */
    String notice() default "";

    /** The page to return to, with the variables of the page path. The default is the subject's page. */
    String back() default "";

    /** Which errors the page reports as a flash message. Other errors get the error page. */
    Errors errors() default Errors.INVALID_FIELDS;

    /** Whether a hand-written controller serves the page path and calls {@link Commands}. */
    boolean customPage() default false;

    /** False if the effect manages its own transactions, for example because it calls another server. */
    boolean transactional() default true;

    enum Errors {
        NONE,
        /** Status 422. */
        INVALID_FIELDS,
        /** Status 422, bad input and conflicts with the current state. */
        ALL
    }
}
