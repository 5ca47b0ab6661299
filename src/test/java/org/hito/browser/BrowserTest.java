package org.hito.browser;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a test that opens pages in a real browser, on the running application with the demonstration data. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Browsers.class)
@DemoTest
@interface BrowserTest {}
