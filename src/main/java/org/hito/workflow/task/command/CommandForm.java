package org.hito.workflow.task.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The texts and options of a {@link FormCommand}'s page. All texts are message keys. */
@Documented
@java.lang.annotation.Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface CommandForm {

    String title();

    /** The line below the title, which receives the subject's title as its argument. The default is that title alone. */
    String lead() default "";

    /** The default is the title key followed by {@code .do}. */
    String button() default "";

    /** The text of the link back. The default is the subject's title. */
    String backLabel() default "";

    /** Whether some answers show or hide other fields, so that the page redraws its fields after a change. */
    boolean branching() default false;

    /** The form field that holds the subject's id, for commands whose API path has none. */
    String subjectField() default "";

    /** Whether the API takes the answers as the whole body, without {@code data} around them. */
    boolean flatBody() default false;
}
