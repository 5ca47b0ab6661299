package org.hito.testing;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts every test class on the {@link TestClock}, also one without Spring. {@code junit-platform.properties} registers it. */
public class TestClockExtension implements BeforeAllCallback {

    static {
        String replay = "seed".equals(System.getProperty("hito.test.date"))
                ? " Repeat this date and order with -Dhito.test.seed=" + System.getProperty("hito.test.seed")
                : "";
        System.out.println("Tests start at " + TestClock.START.atZone(TestClock.ZONE) + "." + replay);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        TestClock.reset();
    }
}
