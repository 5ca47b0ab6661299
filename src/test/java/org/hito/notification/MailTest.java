package org.hito.notification;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hito.testing.HitoTest;
import org.springframework.context.annotation.Import;

/** A {@link HitoTest} of an installation that sends mail, which the test reads from a {@link Mailbox}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@HitoTest(properties = "hito.mail.public-url=http://localhost:8080")
@Import(Mailbox.class)
public @interface MailTest {}
