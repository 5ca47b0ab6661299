package org.hito.workflow.engine;

import org.camunda.bpm.engine.test.mock.Mocks;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Removes the stubs after a test class. They apply to every engine on the thread, so later application tests would otherwise
 * use them.
 */
public final class StubCleanup implements AfterAllCallback {

    @Override
    public void afterAll(ExtensionContext context) {
        Mocks.reset();
    }
}
