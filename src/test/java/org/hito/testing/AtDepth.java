package org.hito.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The first {@link Depth} at which a test class or method runs. A test without this annotation is quick, and every {@code *IT}
 * class must have it. A class that is named with {@code -Dtest} or {@code -Dit.test}, or started in an IDE, always runs.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(DepthCondition.class)
public @interface AtDepth {

    Depth value();
}
