package org.hito.workflow.engine;

import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;

/**
 * A session factory that replaces one of the engine's managers with Hito's own.
 *
 * @param type the type by which the engine looks it up
 */
record CustomManagerFactory(Class<? extends Session> type, Supplier<? extends Session> ours) implements SessionFactory {

    static <T extends Session> CustomManagerFactory of(Class<T> type, Supplier<? extends T> ours) {
        return new CustomManagerFactory(type, ours);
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
