package org.hito.workflow.engine;

import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;

/**
 * Gives each command a manager of ours where the engine looks for its own.
 *
 * @param type by which the engine asks for it
 */
record ManagerInstead(Class<? extends Session> type, Supplier<? extends Session> ours) implements SessionFactory {

    static <T extends Session> ManagerInstead of(Class<T> type, Supplier<? extends T> ours) {
        return new ManagerInstead(type, ours);
    }

    @Override
    public Class<?> getSessionType() {
        return type;
    }

    @Override
    public Session openSession() {
        return ours.get();
    }
}
