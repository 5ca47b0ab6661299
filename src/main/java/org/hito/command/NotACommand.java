package org.hito.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a hand-written handler of a POST, PUT, PATCH or DELETE request, or a controller with only such handlers. Every other
 * route of this kind must belong to a {@link Command}.
 */
@Documented
@java.lang.annotation.Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface NotACommand {

    Reason value();

    /** For a page route: the API route that does the same. The default is the same path below {@code /api}, with POST. */
    String api() default "";

    enum Reason {
        /** Opens or closes a browser session, or runs a step of signing in. It needs no API route. */
        SIGN_IN,
        /** Creates an API token, for which the API takes a password instead of a token. */
        TOKEN,
        /** Redraws part of a form, or saves a draft of it. It needs no API route. */
        FORM_SUPPORT,
        /** Computes a preview or an export, and changes no record. */
        READ_ONLY,
        /** Receives a file, or continues an import. */
        UPLOAD,
        /** Runs one command for each selected record. The API calls that command once for each. */
        BULK,
        /** Works on a process task, whose form and permission come from the model. */
        TASK,
        /** Is authorised by the secret in a link instead of a user's permission. */
        SECRET_LINK
    }
}
