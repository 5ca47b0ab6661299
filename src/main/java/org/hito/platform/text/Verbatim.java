package org.hito.platform.text;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hito.platform.Secret;

/**
 * Marks a handler parameter or a component of a command's input that is passed on exactly as it was sent, such as a
 * password or the content of a file. {@link Secret} implies this. Other text follows {@link InvisibleCharacters}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
public @interface Verbatim {}
