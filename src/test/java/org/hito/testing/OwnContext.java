package org.hito.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.test.annotation.DirtiesContext;

/**
 * Announces that a {@link HitoTest} needs a Spring context of its own, which is closed after the class. Each one adds an
 * application start to the build, so {@link SpringContextsTest} rejects a context that is not announced.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@DirtiesContext
public @interface OwnContext {

    /** Why no shared context will do. */
    String value();
}
