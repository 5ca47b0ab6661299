package org.hito.workflow.engine;

import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.db.entitymanager.DbEntityManager;
import org.camunda.bpm.engine.impl.history.event.HistoricActivityInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.history.handler.DbHistoryEventHandler;
import org.hito.audit.Trail;
import org.hito.workflow.history.HistoryValues;
import org.springframework.util.function.SingletonSupplier;

/**
 * Notes the end of a step without reading when it began. The engine does so to write how long it took beside both moments, and
 * whoever wants to know that takes one from the other. The audit log records every row that is written.
 */
class WrittenSteps extends DbHistoryEventHandler {

    private final Supplier<Trail.EngineHistory> auditLog;

    /** @param auditLog looked up late, because the engine is made before it */
    WrittenSteps(Supplier<Trail.EngineHistory> auditLog) {
        this.auditLog = SingletonSupplier.of(auditLog);
    }

    @Override
    protected void insertOrUpdate(HistoryEvent event) {
        DbEntityManager entities = getDbEntityManager();
        if (event instanceof HistoricActivityInstanceEventEntity
                && event.getId() != null
                && !isInitialEvent(event)
                && entities.getCachedEntity(event.getClass(), event.getId()) == null) {
            entities.merge(event);
        } else {
            super.insertOrUpdate(event);
        }
        HistoryValues.of(event).ifPresent(auditLog.get()::attach);
    }
}
